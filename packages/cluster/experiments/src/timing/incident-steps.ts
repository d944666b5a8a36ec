import { parseDuration } from "@leaderlab/clock";
import { ScenarioError } from "@leaderlab/cluster-core/formats";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { parseLinkName } from "@leaderlab/cluster-faults";
import { isClient } from "../scenarios/find-mistakes.ts";
import type { ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import { isDisruptive } from "../scenarios/run-scenario.ts";
import type { Scenario, ScenarioStep } from "../scenarios/scenario.ts";
import type { TimedStep } from "../scenarios/scenario-run.ts";
import type { FaultEffect } from "./run-plans.ts";

/** The node that leads when a scenario's steps begin. */
export const firstLeader = "lnd-1";

/** A scenario's steps, split at the first one that breaks something. */
export interface Incident {
  /** The zero-based position of that step. */
  readonly index: number;
  readonly before: readonly ScenarioStep[];
  /** The disruptive action, without any wait. */
  readonly fault: ScenarioStep;
  readonly after: readonly ScenarioStep[];
  /** The node that the fault hits, or the leader if it hits none in particular. */
  readonly node: string;
  readonly effect: FaultEffect;
}

/** Splits a scenario at its first fault. Throws a ScenarioError if no step causes one. */
export function findIncident({ steps }: Scenario): Incident {
  const index = steps.findIndex(isDisruptive);
  const step = steps[index];
  if (step === undefined) {
    throw new ScenarioError(
      "phases need a step that breaks something, such as kill, stop, restart, pause or inject",
    );
  }
  const { after, await: awaited, within, ...fault } = step;
  const wait = { ...(after && { after }), ...(awaited && { await: awaited }) };
  const waits = Object.keys(wait).length > 0 ? [{ ...wait, ...(within && { within }) }] : [];
  return {
    index,
    before: [...steps.slice(0, index), ...waits],
    fault,
    after: steps.slice(index + 1),
    ...findTarget(fault, !isClient("lnd", { steps })),
  };
}

function findTarget(fault: ScenarioStep, isLndLeader: boolean): Pick<Incident, "node" | "effect"> {
  const isNode = (name = "") => /^lnd-\d+$/.test(name);
  const findNode = (names: readonly (string | undefined)[]) =>
    names.map((name) => (isLndLeader && name === "lnd" ? firstLeader : name)).find(isNode);
  const { kill, stop, terminate, restart, wipe, pause, inject, admin } = fault;
  const spec: { kind?: string; action?: string; node?: string; link?: string } = {
    ...admin,
    ...inject,
  };
  const ended = findNode([kill, stop, terminate, restart, wipe]);
  if (ended !== undefined) return { node: ended, effect: "ends" };
  const paused = findNode([pause, spec.kind === "pause" ? spec.node : undefined]);
  if (paused !== undefined) return { node: paused, effect: "pauses" };
  const node = findNode([spec.node, parseLinkName(spec.link ?? "")?.from]);
  return { node: node ?? firstLeader, effect: "keepsRunning" };
}

/** Returns true if a step does nothing but wait. */
export function isWait(step: ScenarioStep): boolean {
  return Object.keys(step).every((key) => ["after", "await", "within"].includes(key));
}

/** Formats milliseconds as a scenario's duration. */
export function toSpan(ms: number): string {
  return `${Math.max(0, Math.round(ms)) / 1000}s`;
}

/** Returns the step that puts etcd this round trip away from every node, if it is not zero. */
export function latencySteps(roundTripMs: number): readonly ScenarioStep[] {
  if (roundTripMs === 0) return [];
  return [{ inject: { kind: "latency", link: "*:etcd", latencyMs: roundTripMs / 2 } }];
}

/** Keeps the nodes in the election queue in the order of their start. */
const startGap = "100ms";

/**
 * Returns steps in which the last node leads first, and hands over once lnd-1, which starts
 * `startMs` later, has been a standby for `standbyMs`. The queue then has the same order as after a normal start, so a scenario's node
 * names keep their meaning. Each wait counts from an event, so that real programs keep the timing.
 */
export function handoverSteps(
  nodes: number,
  { startMs, standbyMs }: { readonly startMs: number; readonly standbyMs: number },
  etcdLatencyMs: number,
): readonly ScenarioStep[] {
  const predecessor = `lnd-${nodes}`;
  const others = Array.from({ length: nodes - 1 }, (_, index) => `lnd-${index + 2}`);
  return [
    { start: predecessor },
    { await: { kind: "state", node: predecessor, state: "SERVER_ACTIVE" } },
    ...latencySteps(etcdLatencyMs),
    { after: toSpan(startMs), start: firstLeader },
    { await: { kind: "campaigning", node: firstLeader } },
    { after: toSpan(standbyMs), stop: predecessor },
    ...others.map((start) => ({ after: startGap, start })),
  ];
}

/** Invoices that are older than this at the fault belong to the handover. */
const recentInvoicesMs = 4000;

/** Removes the traces of a handover, which a scenario's expectations know nothing about. */
export function withoutHandover(
  events: readonly TimelineEvent[],
  nodes: number,
  faultMs: number,
): readonly TimelineEvent[] {
  const isPredecessor = (event: TimelineEvent) => "node" in event && event.node === `lnd-${nodes}`;
  const exitSeq = events.find((event) => event.kind === "exited" && isPredecessor(event))?.seq ?? 0;
  return events.filter((event) => {
    if (event.atMs > faultMs || event.kind === "walletCreated") return true;
    if (event.kind.startsWith("invoice")) return event.atMs > faultMs - recentInvoicesMs;
    if (event.kind === "failover" || "window" in event) return event.atMs === faultMs;
    if (event.kind === "proxyTurned") return event.to === firstLeader;
    if (event.kind === "readinessChanged") return !isPredecessor(event);
    return event.seq > exitSeq || !isPredecessor(event);
  });
}

/**
 * Returns steps that also perform `extra`, without moving any of them. `timesMs` has the time at
 * which each step acted. A step that is due after the last one is left out.
 */
export function insertStep(
  steps: readonly ScenarioStep[],
  timesMs: readonly number[],
  extra: TimedStep,
): readonly ScenarioStep[] {
  const index = timesMs.findIndex((atMs) => atMs > extra.atMs);
  const next = steps[index];
  if (next === undefined) return steps;
  const waitMs = extra.atMs - (timesMs[index - 1] ?? 0);
  const after = toSpan((parseDuration(next.after ?? "0s") ?? 0) - waitMs);
  return steps.toSpliced(index, 1, { after: toSpan(waitMs), ...extra.step }, { ...next, after });
}

/** Makes a step refer to the same fault after the latency has taken the first ID. */
export function skipFirstFaultId(step: ScenarioStep, steps: readonly ScenarioStep[]): ScenarioStep {
  const [, id] = /^fault-(\d+)$/.exec(step.undo ?? "") ?? [];
  if (id === undefined || steps.some(({ as }) => as === step.undo)) return step;
  return { ...step, undo: `fault-${Number(id) + 1}` };
}

/** Rewrites the step numbers in an outcome's messages to those in the user's file. */
export function renumberSteps(outcome: ScenarioOutcome, toOriginal: (step: number) => number) {
  const renumber = (text: string) =>
    text.replace(/\bstep (\d+)/, (_, step) => `step ${toOriginal(Number(step))}`);
  return {
    ...outcome,
    verdicts: outcome.verdicts.map((verdict) => ({
      ...verdict,
      ...(verdict.problem !== undefined && { problem: renumber(verdict.problem) }),
    })),
    missing: outcome.missing.map(renumber),
  };
}
