// A periodic job works only for an instant, so two copies that both run it never overlap. Instead, this file detects
// copies that take turns while the lock in etcd keeps its owner, and copies that report the same run of the job.
import { type CopyEvent, type EtcdVersion, sortEvents } from "../model/copy-event.ts";
import { type Span, wakeGraceMs } from "./spans.ts";

/** A report to LAB_WORK or a line that starts work. */
export interface WorkSignal {
  readonly event: CopyEvent;
  readonly etcd: EtcdVersion;
  /** The name of the job run, if the report has a unique one. */
  readonly run: string | undefined;
  /** The number of starts, exits, freezes and partitions before this signal. */
  readonly disruptions: number;
  /** When its copy lost access to etcd; undefined if the copy has access. */
  readonly isolatedSinceMs: number | undefined;
}

/** Two copies whose work signals alternate. */
export interface Interleaving extends Span {
  readonly copies: readonly string[];
  /** The smallest delivery delay that could explain this order of signals without a violation. */
  readonly marginMs: number;
}

/** A run of a job, and the copy that reported it. */
export interface NamedRun {
  readonly job: string;
  readonly copy: string;
}

/** A run of a job that several copies reported. The span starts at the first duplicate. */
export interface DuplicateRun extends Span {
  readonly job: string;
  readonly copies: readonly string[];
}

/** Returns the work signals in time order, ignoring copies that are frozen or have only just woken up. */
export function listWorkSignals(events: readonly CopyEvent[]): readonly WorkSignal[] {
  const runs = groupByRun(events);
  const graceEndMs = new Map<string, number>();
  // Each copy has a stack of start times, because a partition and an etcd restart can overlap.
  const isolations = new Map<string, number[]>();
  const signals: WorkSignal[] = [];
  let disruptions = 0;
  for (const event of sortEvents(events)) {
    const { kind, copy, atMs } = event;
    if (kind === "frozen") graceEndMs.set(copy, Number.POSITIVE_INFINITY);
    if (kind === "woken") graceEndMs.set(copy, atMs + wakeGraceMs);
    if (kind === "started") graceEndMs.delete(copy);
    if (kind === "isolated") isolations.set(copy, [...(isolations.get(copy) ?? []), atMs]);
    if (kind === "connected") isolations.get(copy)?.pop();
    if (kind !== "begins" && kind !== "seen") {
      if (kind !== "rests") disruptions += 1;
    } else if (event.etcd !== undefined && atMs >= (graceEndMs.get(copy) ?? atMs)) {
      const job = getJob(event);
      const run = runs.has(job) ? job : undefined;
      const isolatedSinceMs = isolations.get(copy)?.[0];
      signals.push({ event, etcd: event.etcd, run, disruptions, isolatedSinceMs });
    }
  }
  return signals;
}

/** Finds copies that took turns although no handover can have happened in between. */
export function findInterleavings(signals: readonly WorkSignal[]): readonly Interleaving[] {
  // Without leases any write can be a handover, and a named run can be claimed with any write.
  const anyWriteMayBeHandover = signals.some(
    ({ etcd, run }) => !etcd.usesLeases || run !== undefined,
  );
  return [
    ...findWorkWhilePartitioned(signals),
    ...findInterleavingsWithinTerms(signals, ({ etcd }) =>
      anyWriteMayBeHandover ? etcd.revision : etcd.lockVersion,
    ),
  ];
}

/**
 * Finds partitioned copies that worked after their successor did. Such a copy cannot have taken the lock back, even if
 * the lock's keys change all the time, as they do when standbys poll with `TryLock`.
 */
function findWorkWhilePartitioned(signals: readonly WorkSignal[]): readonly Interleaving[] {
  const connected = signals.filter(({ isolatedSinceMs }) => isolatedSinceMs === undefined);
  // A named run may have been claimed before the partition.
  const partitioned = signals.filter(
    ({ isolatedSinceMs, run }) => isolatedSinceMs !== undefined && run === undefined,
  );
  const partitions = Map.groupBy(
    partitioned,
    (signal) => `${signal.event.copy} ${signal.isolatedSinceMs}`,
  );
  return [...partitions.values()].flatMap((group) => {
    const { event: last, isolatedSinceMs } = group.at(-1) ?? {};
    if (last === undefined || isolatedSinceMs === undefined) return [];
    const successor = connected.find(({ event }) => event.atMs > isolatedSinceMs)?.event;
    if (successor === undefined || successor.atMs >= last.atMs) return [];
    return {
      copies: [last.copy, successor.copy],
      fromMs: successor.atMs,
      toMs: last.atMs,
      marginMs: Math.min(successor.atMs - isolatedSinceMs, last.atMs - successor.atMs),
    };
  });
}

/**
 * Finds copies that took turns with no fault and only writes without a lease in between. Such writes may be
 * handovers, or the results of duplicate jobs.
 */
export function findAmbiguousInterleavings(
  signals: readonly WorkSignal[],
): readonly Interleaving[] {
  const unnamedSignals = signals.filter(
    ({ event, run }) => event.kind === "seen" && run === undefined,
  );
  return findInterleavingsWithinTerms(
    unnamedSignals,
    ({ etcd, disruptions }) => `${etcd.lockVersion} ${disruptions}`,
  );
}

/** Returns the signals with which a copy resumes after a proper handover to another copy and back. */
export function findTermStarts(signals: readonly WorkSignal[]): ReadonlySet<CopyEvent> {
  const starts = new Set<CopyEvent>();
  const handedOver = new Map<string, boolean>();
  let previous: WorkSignal | undefined;
  for (const signal of signals) {
    if (previous !== undefined && previous.event.copy !== signal.event.copy) {
      const isHandover = canBeHandover(previous, signal);
      handedOver.set(previous.event.copy, isHandover);
      if (isHandover && handedOver.get(signal.event.copy)) starts.add(signal.event);
    }
    previous = signal;
  }
  return starts;
}

/** Finds the runs of a job that more than one copy reported. */
export function findDuplicateRuns(events: readonly CopyEvent[]): readonly DuplicateRun[] {
  return [...groupByRun(events)].flatMap(([job = "", reports]) => {
    const [, duplicate] = reports;
    if (duplicate === undefined) return [];
    const toMs = Math.max(...reports.map(({ atMs }) => atMs));
    return { job, fromMs: duplicate.atMs, toMs, copies: reports.map(({ copy }) => copy) };
  });
}

/** Counts the distinct job runs that were reported by name. */
export function countNamedRuns(events: readonly CopyEvent[]): number {
  return groupByRun(events).size;
}

/** Returns the first report of each named run, in time order. */
export function listNamedRuns(events: readonly CopyEvent[]): readonly NamedRun[] {
  return [...groupByRun(events)].flatMap(([job = "", [first]]) =>
    first === undefined ? [] : { job, copy: first.copy },
  );
}

function getJob(event: CopyEvent): string | undefined {
  return event.kind === "seen" ? event.job : undefined;
}

/** Groups reports by run. A name that one copy repeats, such as "backup", names a job rather than a run and is skipped. */
function groupByRun(
  events: readonly CopyEvent[],
): ReadonlyMap<string | undefined, readonly CopyEvent[]> {
  const namedReports = events.filter((event) => getJob(event) !== undefined);
  const groups = [...Map.groupBy(sortEvents(namedReports), getJob)];
  return new Map(
    groups.filter(
      ([, reports]) => new Set(reports.map(({ copy }) => copy)).size === reports.length,
    ),
  );
}

function canBeHandover(from: WorkSignal, to: WorkSignal): boolean {
  if (from.etcd.lockVersion !== to.etcd.lockVersion) return true;
  return to.run !== undefined && from.etcd.revision !== to.etcd.revision;
}

function findInterleavingsWithinTerms(
  signals: readonly WorkSignal[],
  getTerm: (signal: WorkSignal) => number | string,
): readonly Interleaving[] {
  return [...Map.groupBy(signals, getTerm).values()].flatMap((term) => {
    const ranges = new Map<string, Span>();
    for (const { event } of term) {
      ranges.set(event.copy, {
        fromMs: ranges.get(event.copy)?.fromMs ?? event.atMs,
        toMs: event.atMs,
      });
    }
    const workers = [...ranges];
    return workers.flatMap(([first, a], index) =>
      workers.slice(index + 1).flatMap(([second, b]) => {
        const resumed = term.find(({ event }) => event.copy === first && event.atMs > b.fromMs);
        if (resumed === undefined) return [];
        return {
          copies: [first, second],
          fromMs: b.fromMs,
          toMs: Math.max(resumed.event.atMs, Math.min(a.toMs, b.toMs)),
          marginMs: Math.min(a.toMs - b.fromMs, b.toMs - a.fromMs),
        };
      }),
    );
  });
}
