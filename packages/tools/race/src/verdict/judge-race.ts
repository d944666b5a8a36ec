import { sortEvents } from "../model/copy-event.ts";
import type { PlayedFault, RaceFaultKind, SkippedFault } from "../model/race-fault.ts";
import { findBlindSpots } from "./blind-spots.ts";
import { explainUnprovenExclusion } from "./exclusion.ts";
import {
  countHandovers,
  createFaultAssessor,
  getVariant,
  isFailedElection,
} from "./fault-effect.ts";
import { separateFencedWrites } from "./fencing.ts";
import {
  type AssessedFault,
  explainAssumedGap,
  findMissingEvidence,
  holdsSessionLock,
} from "./missing-evidence.ts";
import { countNamedRuns } from "./periodic-jobs.ts";
import type { RaceLog } from "./race-log.ts";
import { analyzeStalls } from "./stalls.ts";
import { classifyFindings, findViolations, type Violation } from "./violations.ts";

export type { RaceLog };

/** `inconclusive` means that there was no violation, but also not enough evidence for a pass. */
export type RaceVerdict = "pass" | "fail" | "inconclusive";

/** The coverage of a race, and the evidence that was missing for a pass. */
export interface RaceEvidence {
  /** The number of faults that were seen to take effect. */
  readonly confirmedFaults: number;
  /** How often the work moved from one copy to another. */
  readonly handovers: number;
  /** The number of distinct job runs that were reported by name. */
  readonly namedJobs: number;
  /** The selected kinds of fault that were never seen to take effect. */
  readonly untestedFaults: readonly RaceFaultKind[];
  /** For an inconclusive race, what was missing and how to supply it. Empty otherwise. */
  readonly missing: readonly string[];
  /** The overlaps that were tolerated: `afterLockLoss`, an `oldToken` that fencing stopped, and `afterFreeze` if it was allowed. Absent if there are none. */
  readonly acceptedOverlaps?: readonly Violation[];
  /** The faults that could not be injected into this server or program. Absent if there are none. */
  readonly skippedFaults?: readonly SkippedFault[];
  /** The number of faults that a stall of the machine spoiled, and whose repeats count instead. Absent if 0. */
  readonly repeatedFaults?: number;
  /** Set if the lock lasted as long as its connection, so that a partition or a freeze caused no failover. */
  readonly hasSessionLock?: true;
  /** The time from the first `kill` to the takeover, if that was longer than the given or assumed TTL and replaced it. */
  readonly measuredTtlMs?: number;
}

/** The outcome of `judgeRace`. */
export interface Judgement {
  readonly verdict: RaceVerdict;
  readonly violations: readonly Violation[];
  readonly faults: readonly PlayedFault[];
  readonly evidence: RaceEvidence;
}

/** Decides whether a race passed, failed or was inconclusive. */
export function judgeRace(log: RaceLog): Judgement {
  const { ranMs, kinds } = log;
  const events = sortEvents(log.events);
  const { violations: found, accepted } = classifyFindings(events, ranMs, log);
  // Standbys that wait for a lock with a longer TTL than the assumed one do nothing wrong.
  const violations = found.filter(({ kind }) => kind !== "none" || !log.isGapAssumed);
  const faults = assessFaults(log);
  const confirmed = faults.filter(({ effect }) => effect === "confirmed");
  const testedKinds = confirmed.filter(({ isAtStart }) => !isAtStart).map(({ kind }) => kind);
  const untestedFaults = kinds.filter((kind) => !testedKinds.includes(kind));
  const handovers = countHandovers(separateFencedWrites(events, log).events);
  const failed = violations.length > 0;
  const superseded = failed ? [] : analyzeStalls(log, ranMs, faults).superseded;
  const counted = faults.filter((fault) => !superseded.includes(fault));
  const findMissing = () => {
    // Stalls and ineffective faults are beside the point if no overlap could have been seen.
    const unproven = explainUnprovenExclusion(log);
    if (unproven !== undefined) return [unproven];
    return [
      ...(found.length > 0
        ? [explainAssumedGap(log)]
        : findMissingEvidence(log, counted, testedKinds, handovers)),
      ...findBlindSpots(log, ranMs, faults),
    ];
  };
  const missing = failed ? [] : findMissing();
  const verdict = missing.length > 0 ? "inconclusive" : "pass";
  return {
    verdict: failed ? "fail" : verdict,
    violations,
    faults: faults.map(({ kind, target, fromMs, toMs, effect }) => ({
      kind,
      target,
      fromMs,
      toMs,
      effect,
    })),
    evidence: {
      confirmedFaults: confirmed.length,
      handovers,
      namedJobs: countNamedRuns(events),
      untestedFaults,
      missing,
      ...(accepted.length > 0 && { acceptedOverlaps: accepted }),
      ...(superseded.length > 0 && { repeatedFaults: superseded.length }),
      ...(holdsSessionLock(log, counted) && { hasSessionLock: true }),
    },
  };
}

/** Returns the indexes of the faults that a stall has spoiled, one for each kind. A race that cannot pass needs no repeats. */
export function findFaultsToRepeat(log: RaceLog): readonly number[] {
  if (findViolations(log.events, log.ranMs, log).length > 0) return [];
  if (explainUnprovenExclusion(log) !== undefined) return [];
  const faults = assessFaults(log);
  // A session lock outlasts a partition or a freeze, however idle the machine is.
  const isSessionLock = holdsSessionLock(log, faults);
  const faultsToRepeat = analyzeStalls(log, log.ranMs, faults).faultsToRepeat.filter(
    (fault) => !isSessionLock || fault.effect !== "noTakeover" || isFailedElection(fault),
  );
  return [
    ...new Map(faultsToRepeat.map((fault) => [getVariant(fault), faults.indexOf(fault)])).values(),
  ];
}

function assessFaults(log: RaceLog): readonly AssessedFault[] {
  const assess = createFaultAssessor({ ...log, events: sortEvents(log.events) });
  return log.faults.map((fault) => ({ ...fault, effect: assess(fault) }));
}
