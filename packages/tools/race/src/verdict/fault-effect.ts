import { type CopyEvent, isWorkSignal } from "../model/copy-event.ts";
import { type FaultEffect, leaderFaultKinds, type PlayedFault } from "../model/race-fault.ts";
import { continuousWorkMs, findWorkSpans } from "./spans.ts";

/** An injected fault and the measurements taken while it was active. */
export interface ObservedFault extends PlayedFault {
  readonly toMs: number;
  /** Whether it was injected before the copies started, so that it cannot have hit a leader. */
  readonly isAtStart: boolean;
  /** False if the end of the race cut it short. */
  readonly completed: boolean;
  /** Whether the affected links were in use. */
  readonly sawTraffic: boolean;
  /** Whether it tests that a standby takes over, so that the restart of its victims proves nothing. */
  readonly awaitsTakeover?: boolean | undefined;
  readonly hasShortDelay?: boolean | undefined;
}

/** The data of a finished race that is needed to assess its faults. */
export interface RaceHistory {
  /** The events of all copies, oldest first. */
  readonly events: readonly CopyEvent[];
  readonly ranMs: number;
  /** The interval of a periodic job, or 0 for a program that works continuously. */
  readonly periodMs: number;
}

/** How long to watch for violations after a fault, in addition to one job interval. */
export const observationMs = 500;

/** Returns a function that decides from a race's history whether a fault took effect. */
export function createFaultAssessor(history: RaceHistory): (fault: ObservedFault) => FaultEffect {
  const { events, ranMs, periodMs } = history;
  const signals = events.filter(isWorkSignal);
  const workSpans = findWorkSpans(events, ranMs);
  const confirmIfObserved = (sinceMs: number | undefined): FaultEffect => {
    if (sinceMs === undefined || ranMs - sinceMs < observationMs + periodMs) return "unfinished";
    return workSpans.some(({ toMs }) => toMs >= sinceMs) ? "confirmed" : "unfinished";
  };
  return ({ kind, target, fromMs, toMs, completed, sawTraffic, awaitsTakeover }) => {
    const needsTraffic = kind === "cut" || !leaderFaultKinds.includes(kind);
    if (needsTraffic && !sawTraffic) return completed ? "noTraffic" : "unfinished";
    if (kind === "slow") return confirmIfObserved(fromMs);
    const takeover = signals.find(
      ({ copy, atMs }) => copy !== target && atMs > fromMs && atMs <= toMs,
    );
    // Where the copies take the lock for each run, a standby can be in the middle of one already.
    const finishesRun = ({ kind, copy, atMs }: CopyEvent) =>
      periodMs > 0 && kind === "rests" && copy !== target && atMs > fromMs && atMs <= toMs;
    if (awaitsTakeover && completed && takeover === undefined && !events.some(finishesRun))
      return "noTakeover";
    if (kind === "kill" || kind === "terminate") {
      // The restarted copy may win the election again.
      const next = signals.find(({ copy, atMs }) => atMs > (copy === target ? toMs : fromMs));
      return confirmIfObserved(next?.atMs);
    }
    if (kind === "cut" && takeover !== undefined) return confirmIfObserved(takeover.atMs);
    if (!completed) return "unfinished";
    if (kind === "cut") {
      const recentMs = toMs - continuousWorkMs - periodMs;
      const keptWorking = workSpans.some(
        (span) => span.copy === target && span.fromMs <= toMs && span.toMs >= recentMs,
      );
      return keptWorking ? "ignored" : "noTakeover";
    }
    return kind === "freeze" && takeover === undefined ? "noTakeover" : confirmIfObserved(toMs);
  };
}

/** Returns a key that two faults share if one can serve as a repeat of the other. */
export function getVariant(fault: Pick<ObservedFault, "kind" | "hasShortDelay">): string {
  return fault.hasShortDelay ? `short ${fault.kind}` : fault.kind;
}

/** Returns true if a fault waited for a standby to take over, and none did. */
export function isFailedElection(
  fault: PlayedFault & Pick<ObservedFault, "awaitsTakeover">,
): boolean {
  return fault.awaitsTakeover === true && fault.effect === "noTakeover";
}

/** Returns how long another copy took to start working while a fault was active, or undefined if none did. */
export function measureTakeoverMs(
  events: readonly CopyEvent[],
  { target, fromMs, toMs }: ObservedFault,
): number | undefined {
  const takeover = events.find(
    (event) =>
      isWorkSignal(event) && event.copy !== target && event.atMs > fromMs && event.atMs <= toMs,
  );
  return takeover && takeover.atMs - fromMs;
}

/** Counts how often the work moved from one copy to another. The events must be in time order. */
export function countHandovers(events: readonly CopyEvent[]): number {
  const workers = events.filter(isWorkSignal).map(({ copy }) => copy);
  return workers.slice(1).filter((copy, index) => copy !== workers[index]).length;
}
