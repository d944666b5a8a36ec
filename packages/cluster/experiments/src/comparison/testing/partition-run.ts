import type { EventBody, TimelineEvent } from "@leaderlab/cluster-core/state";
import { compareRuns } from "../compare-runs.ts";
import { type FinishedRun, observeRun } from "../observe-run.ts";
import type { ComparisonReport } from "../report-file.ts";

/** An event and its time in seconds. */
export type TimedEvent = readonly [seconds: number, event: EventBody];

/** Builds a run from events in any order. */
export function buildRun(script: readonly TimedEvent[], endSeconds: number): FinishedRun {
  const events = script
    .toSorted(([a], [b]) => a - b)
    .map(([seconds, event], index): TimelineEvent => {
      const atMs = Math.round(seconds * 1000);
      return { ...event, seq: index + 1, atMs, unixMs: atMs };
    });
  return { events, endMs: endSeconds * 1000 };
}

/** When things happen in `partitionRun`, in seconds after the fault unless stated otherwise. */
export interface PartitionTimes {
  /** The fault's time on the timeline. */
  readonly fault?: number;
  readonly expiry?: number;
  readonly exit?: number;
  readonly code?: number;
  readonly extra?: readonly TimedEvent[];
}

/** Builds a run in which lnd-1 is partitioned from etcd, lnd-2 takes over, and lnd-1 exits. */
export function partitionRun(times: PartitionTimes = {}): FinishedRun {
  const { fault = 10, expiry = 24, exit = 64, code = 0, extra = [] } = times;
  const nodes = ["lnd-1", "lnd-2"];
  const start = [...nodes, "lnd-3"].flatMap((node): TimedEvent[] => [
    [0, { kind: "nodeStarted", node }],
    [0, { kind: "campaigning", node, lease: node }],
  ]);
  const takeover = (node: string, at: number): TimedEvent[] => [
    [at, { kind: "elected", node, lease: node }],
    [at + 3, { kind: "state", node, state: "SERVER_ACTIVE" }],
  ];
  const durationMs = Math.round((exit - expiry - 3) * 1000);
  const incident: TimedEvent[] = [
    [0, { kind: "faultInjected", fault: "f", spec: { kind: "blackhole", link: "lnd-1:etcd" } }],
    [expiry, { kind: "leaseExpired", node: "lnd-1", lease: "lnd-1" }],
    ...takeover("lnd-2", expiry),
    [expiry + 3, { kind: "windowOpened", window: "overlap", nodes }],
    [29, { kind: "leadershipLost", node: "lnd-1" }],
    [exit, { kind: "exited", node: "lnd-1", code }],
    [exit, { kind: "windowClosed", window: "overlap", nodes, durationMs }],
    ...extra,
  ];
  const shifted = incident.map(([at, event]): TimedEvent => [fault + at, event]);
  return buildRun([...start, ...takeover("lnd-1", 0), ...shifted], fault + 100);
}

/** Compares `real` with a prediction that consists of `runs`. The first is the typical one. */
export function buildReport(
  real: FinishedRun,
  runs: readonly [FinishedRun, ...FinishedRun[]] = [partitionRun(), partitionRun({ exit: 65 })],
  doubts: readonly string[] = [],
): ComparisonReport {
  const [typical] = runs;
  const toReported = (run: FinishedRun) => {
    return { originMs: observeRun(run).originMs, endMs: run.endMs, events: run.events };
  };
  return {
    ...compareRuns({ observations: runs.map(observeRun), typical }, real, doubts),
    scenario: { name: "partition", source: "partition.yaml", nodes: 3, ttlMs: 30_000 },
    programs: "lnd 0.21.99, etcd 3.6.16",
    predicted: toReported(typical),
    real: toReported(real),
    log: [],
  };
}
