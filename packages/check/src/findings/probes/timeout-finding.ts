import { type HeldState, lndStates, type TruthTable } from "../../model/check-report.ts";
import type { Probe } from "../../model/deployment/probe.ts";
import type { Finding } from "../../model/finding.ts";
import { findingOf } from "../rules/finding-of.ts";

/** The fewest runs to judge from: fewer say little about the 99th percentile. */
const fewestRuns = 5;

/**
 * PROBE009, when the 99th percentile of a probe's durations (in milliseconds) is above its timeout. With fewer than a
 * hundred runs that is the slowest one. Undefined with fewer than five, and for a waiter, which has no timeout.
 */
export function timeoutFinding(probe: Probe, durationsMs: readonly number[]): Finding | undefined {
  const { timeoutMs } = probe.timings;
  if (probe.role === "waiter" || durationsMs.length < fewestRuns) return undefined;
  const sorted = durationsMs.toSorted((a, b) => a - b);
  const p99 = sorted[Math.ceil(sorted.length * 0.99) - 1] ?? 0;
  if (p99 <= timeoutMs) return undefined;
  return findingOf("PROBE009", {
    message: `the slowest of ${sorted.length} runs took ${Math.round(p99)} ms, but the timeout is ${timeoutMs} ms`,
    subject: probe.name,
    position: probe.position,
  });
}

/**
 * The durations of a probe's runs against nodes that respond at once, in milliseconds; a late run counts as at least
 * its limit. For `timeoutFinding`.
 */
export function durationsOf({ rows }: TruthTable): readonly number[] {
  const prompt: readonly HeldState[] = lndStates;
  return rows
    .filter(({ state }) => prompt.includes(state))
    .flatMap(({ runs }) => runs.map(({ durationMs }) => durationMs));
}
