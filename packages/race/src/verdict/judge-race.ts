import { formatSeconds } from "@leaderlab/clock";
import { sortEvents } from "../model/copy-event.ts";
import {
  describeFault,
  type FaultEffect,
  leaderFaultKinds,
  type PlayedFault,
  type RaceFaultKind,
} from "../model/race-fault.ts";
import { findBlindSpots, type Recording } from "./blind-spots.ts";
import { countHandovers, createFaultAssessor, type ObservedFault } from "./fault-effect.ts";
import { countNamedRuns } from "./periodic-jobs.ts";
import { findViolations, type Violation } from "./violations.ts";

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
}

/** A finished race. */
export interface RaceLog extends Recording {
  readonly ranMs: number;
  readonly periodMs: number;
  readonly longestGapMs: number;
  readonly faults: readonly ObservedFault[];
  /** The kinds of fault that the race meant to inject. */
  readonly kinds: readonly RaceFaultKind[];
  /** Whether the user chose `kinds`, in which case a pass requires every kind to take effect. */
  readonly requiresAllKinds: boolean;
  /** `aborted`: the caller stopped the race. `stalled`: it gave up waiting for a copy to work again. */
  readonly stopReason: "finished" | "aborted" | "stalled";
}

/** The outcome of `judgeRace`. */
export interface Judgement {
  readonly verdict: RaceVerdict;
  readonly violations: readonly Violation[];
  readonly faults: readonly PlayedFault[];
  readonly evidence: RaceEvidence;
}

type AssessedFault = ObservedFault & { readonly effect: FaultEffect };

/** Decides whether a race passed, failed or was inconclusive. */
export function judgeRace(log: RaceLog): Judgement {
  const { ranMs, kinds } = log;
  const events = sortEvents(log.events);
  const violations = findViolations(events, ranMs, log);
  const assess = createFaultAssessor({ ...log, events });
  const faults = log.faults.map((fault) => ({ ...fault, effect: assess(fault) }));
  const confirmed = faults.filter(({ effect }) => effect === "confirmed");
  const testedKinds = confirmed.filter(({ isAtStart }) => !isAtStart).map(({ kind }) => kind);
  const untestedFaults = kinds.filter((kind) => !testedKinds.includes(kind));
  const handovers = countHandovers(events);
  const failed = violations.length > 0;
  const missing = failed
    ? []
    : [...findMissingEvidence(log, faults, testedKinds, handovers), ...findBlindSpots(log, ranMs)];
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
    },
  };
}

/** Returns the reasons why the faults were not enough to test the election. */
function findMissingEvidence(
  { kinds, requiresAllKinds, stopReason, ranMs }: RaceLog,
  faults: readonly AssessedFault[],
  testedKinds: readonly RaceFaultKind[],
  handovers: number,
): readonly string[] {
  if (stopReason === "aborted") return ["The race was stopped early. Let it run to the end."];
  if (stopReason === "stalled") {
    return [
      `No copy was working when the race gave up at ${formatSeconds(ranMs, 1)}, and no copy stayed up long enough to count as idle. Pass --output to see why the copies exit.`,
    ];
  }
  const ineffectiveFaults = faults.filter(({ kind, effect, isAtStart }) => {
    if (isAtStart || effect === "confirmed" || effect === "unfinished") return false;
    // A copy that escapes a partition once may escape every fault on its link.
    if (kind === "cut" && effect !== "noTakeover") return true;
    return !testedKinds.includes(kind) && (requiresAllKinds || leaderFaultKinds.includes(kind));
  });
  if (ineffectiveFaults.length > 0) return ineffectiveFaults.map(explainIneffective);
  const untestedKinds = kinds.filter((kind) => !testedKinds.includes(kind));
  const targetsLeader = kinds.some((kind) => leaderFaultKinds.includes(kind));
  const hitLeader = testedKinds.some((kind) => leaderFaultKinds.includes(kind));
  if (kinds.length === 0) return ["No fault was injected. Select at least one."];
  if (requiresAllKinds ? untestedKinds.length > 0 : !hitLeader) {
    return [
      `The race ended before these faults could take effect: ${untestedKinds.join(", ")}. Pass a longer --for, omit it, or give the program a shorter lease TTL.`,
    ];
  }
  if (targetsLeader && handovers === 0) {
    return [
      "Only one copy ever worked, so no handover was tested. Pass --output to see why the others do not take over.",
    ];
  }
  return [];
}

function explainIneffective(fault: AssessedFault): string {
  const description = describeFault(fault, fault.fromMs);
  if (fault.effect === "noTraffic") {
    return `The fault had no effect: ${description}, but no traffic was affected. Each copy must reach etcd through its own address in ETCD_ENDPOINTS.`;
  }
  if (fault.effect === "ignored") {
    return `The fault had no effect: ${description}, but it kept working and no other copy took over. Each copy must hold its lock through its own address in ETCD_ENDPOINTS. If the lock's timeout is not an etcd lease, pass it as --ttl.`;
  }
  return `No overlap was possible: ${description}, but no other copy took over. Pass --output to see why, or a longer --ttl if the standbys need more time.`;
}
