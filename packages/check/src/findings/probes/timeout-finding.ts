import { type HeldState, lndStates, type TruthTable } from "../../model/check-report.ts";
import type { Probe } from "../../model/deployment/probe.ts";
import type { Finding } from "../../model/finding.ts";
import { createFinding } from "../rules/create-finding.ts";

/** Fewer runs than this say too little about the 99th percentile. */
const minRuns = 5;

/**
 * Reports PROBE009 if the 99th percentile of a probe's durations exceeds its timeout. With fewer
 * than 100 runs, that is the slowest run. Returns undefined for fewer than five runs, and for wait
 * scripts, which have no timeout.
 */
export function timeoutFinding(probe: Probe, durationsMs: readonly number[]): Finding | undefined {
  const { timeoutMs } = probe.timings;
  if (probe.role === "waiter" || durationsMs.length < minRuns) return undefined;
  const sorted = durationsMs.toSorted((a, b) => a - b);
  const p99 = sorted[Math.ceil(sorted.length * 0.99) - 1] ?? 0;
  if (p99 <= timeoutMs) return undefined;
  return createFinding("PROBE009", {
    message: `the slowest of ${sorted.length} runs took ${Math.round(p99)} ms, but the timeout is ${timeoutMs} ms`,
    subject: probe.name,
    position: probe.position,
  });
}

/**
 * Returns the durations of a probe's runs against responsive nodes, in milliseconds, for
 * `timeoutFinding`. A run that timed out counts as at least its timeout.
 */
export function durationsOf({ rows }: TruthTable): readonly number[] {
  const responsive: readonly HeldState[] = lndStates;
  return rows
    .filter(({ state }) => responsive.includes(state))
    .flatMap(({ runs }) => runs.map(({ durationMs }) => durationMs));
}
