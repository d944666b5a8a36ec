import type { Clock } from "@leaderlab/clock";
import type { CopyEvent } from "../model/copy-event.ts";
import type { PlannedFault, PlayedFault, RaceFaultKind } from "../model/race-fault.ts";
import type { RaceEvidence, RaceVerdict } from "../verdict/judge-race.ts";
import type { Violation } from "../verdict/violations.ts";

/** The faults and time limits of a race. */
export interface ScheduleOptions {
  /** Determines the order and durations of the faults. */
  readonly seed: number;
  readonly etcdMembers: number;
  /** How long to race after the first copy starts working. Default: one round of faults. */
  readonly durationMs?: number | undefined;
  /** Faults to inject instead of random faults. */
  readonly plan?: readonly PlannedFault[] | undefined;
  /** The kinds of fault to inject. If this is set, a pass requires each kind to take effect. Default: all but `deleteKey`. */
  readonly kinds?: readonly RaceFaultKind[] | undefined;
  /** How long all copies may be idle while one could work. Default: the TTL, plus two job intervals, plus 5 s. */
  readonly longestGapMs?: number | undefined;
  /**
   * The timeout of the program's lock. Default: the longest TTL of its leases, or 3 s if it has none. If the takeover
   * after a first `kill` takes longer, the race uses that time instead.
   */
  readonly ttlMs?: number | undefined;
  /** How long the first copy may take to start working, and a periodic job to run again. Default: 30 s. */
  readonly startTimeoutMs?: number | undefined;
  /** Accepts a copy that works on for up to one TTL after a freeze, as client-go's leader does. Default: false. */
  readonly allowFreezeOverlap?: boolean | undefined;
}

/** How far a race has come. */
export interface RaceProgress {
  /** The number of faults injected so far. */
  readonly injected: number;
  /** The expected total. Undefined if the race runs for a fixed time. */
  readonly planned: number | undefined;
  /** An estimate of the time until the verdict. */
  readonly remainingMs: number;
}

/** Callbacks that report a race's progress. */
export interface ScheduleHooks {
  /** Default: the real clock. */
  readonly clock?: Clock;
  /** Stops the race early. It then fails if there was a violation, and is inconclusive otherwise. */
  readonly signal?: AbortSignal;
  /** Called once the program is working, with the TTL that the faults are scaled to. */
  onWork?(ttlMs: number | undefined, progress?: RaceProgress): void;
  /** Called for each fault. `progress` is absent for a fault that is injected before the copies start. */
  onFault?(fault: PlayedFault, progress?: RaceProgress): void;
  /**
   * Called when a violation (a "moment") is detected. The violation may still be ongoing. Return
   * false to stop the race.
   */
  onMoment?(violation: Violation): boolean | undefined;
}

/** The outcome of a race. `runRace` sets every field. */
export interface RaceResult {
  readonly verdict: RaceVerdict;
  readonly evidence: RaceEvidence;
  /** The violations, in time order. An empty list is not necessarily a pass, so check `verdict`. */
  readonly moments: readonly Violation[];
  readonly faults: readonly PlayedFault[];
  /** The plan that injects the same faults again. */
  readonly plan: readonly PlannedFault[];
  readonly events: readonly CopyEvent[];
  readonly ranMs: number;
  /** The measured TTL, or else the `ttlMs` option, or else the longest TTL of the program's leases; undefined if it has none. */
  readonly ttlMs: number | undefined;
  /** The total event loop lag. It is high on a busy machine, where short violations are not counted. */
  readonly lateMs: number;
  /** How long all copies were allowed to be idle while one could work. */
  readonly longestGapMs: number;
}
