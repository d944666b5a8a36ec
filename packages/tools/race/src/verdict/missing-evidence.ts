import { formatSeconds } from "@leaderlab/clock";
import {
  describeInjection,
  type FaultEffect,
  leaderFaultKinds,
  preferredRaceFaultName,
  type RaceFaultKind,
} from "../model/race-fault.ts";
import { getServerNames } from "../model/server-names.ts";
import { isFailedElection, measureTakeoverMs, type ObservedFault } from "./fault-effect.ts";
import type { RaceLog } from "./race-log.ts";
import { findViolations } from "./violations.ts";

/** A fault and what it was seen to do. */
export type AssessedFault = ObservedFault & { readonly effect: FaultEffect };

/** Returns the reasons why the faults were not enough to test the election. */
export function findMissingEvidence(
  log: RaceLog,
  faults: readonly AssessedFault[],
  testedKinds: readonly RaceFaultKind[],
  handovers: number,
): readonly string[] {
  const { kinds, requiresAllKinds, stopReason, backend, unusedLinks = [] } = log;
  if (stopReason === "aborted") return ["The race was stopped early. Let it run to the end."];
  if (stopReason === "stalled") return [explainGivingUp(log)];
  if (unusedLinks.length > 0) {
    const { server, address } = getServerNames(backend);
    return [
      `No traffic passed through the link of ${unusedLinks.join(", ")}, so faults could not reach it. Each copy must connect to ${server} at its own address in ${address}.`,
    ];
  }
  const failedElection = faults.find(isFailedElection);
  if (failedElection !== undefined) {
    return [
      `No standby took over after ${describeInjection(failedElection, backend)}, but the machine was busy or the standbys restarted meanwhile. Run the race again on an idle machine, with --verbose.`,
    ];
  }
  const expectsNoTakeover = !requiresAllKinds && holdsSessionLock(log, faults);
  const ineffectiveFaults = faults.filter(({ kind, effect, isAtStart }) => {
    if (isAtStart || effect === "confirmed" || effect === "unfinished") return false;
    if (effect === "noTakeover" && expectsNoTakeover) return false;
    // A copy that escapes a partition once may escape every fault on its link.
    if (kind === "cut" && effect !== "noTakeover") return true;
    return !testedKinds.includes(kind) && (requiresAllKinds || leaderFaultKinds.includes(kind));
  });
  if (ineffectiveFaults.length > 0)
    return ineffectiveFaults.map((fault) => explainIneffective(fault, backend));
  const untestedKinds = kinds.filter((kind) => !testedKinds.includes(kind));
  const targetsLeader = kinds.some((kind) => leaderFaultKinds.includes(kind));
  const hitLeader = testedKinds.some((kind) => leaderFaultKinds.includes(kind));
  if (kinds.length === 0) return ["No fault was injected. Select at least one."];
  const wasCutShort =
    log.isTtlMeasured === true &&
    kinds.some((kind) => !faults.some((fault) => fault.kind === kind));
  // Kinds that the user chose must all take effect. Otherwise one fault on the leader is enough,
  // unless an unexpectedly long TTL left no time to inject the others.
  const endedTooEarly = requiresAllKinds ? untestedKinds.length > 0 : !hitLeader || wasCutShort;
  if (endedTooEarly) {
    return [
      `The race ended before these faults could take effect: ${untestedKinds.map(preferredRaceFaultName).join(", ")}. Pass a longer --for, omit it, or give the program a shorter lease TTL.`,
    ];
  }
  if (targetsLeader && handovers === 0) {
    return [
      "Only one copy ever worked, so no handover was tested. Pass --verbose to see why the others do not take over.",
    ];
  }
  return [];
}

/** Idle copies fail a race before it gives up, unless lag excuses them or they keep exiting. */
function explainGivingUp(log: RaceLog): string {
  const { events, ranMs } = log;
  const isExcusedByLag = findViolations(events, ranMs, { ...log, lags: [] }).some(
    ({ kind, toMs }) => kind === "none" && toMs >= ranMs,
  );
  const reason = isExcusedByLag
    ? "but the machine was too busy to blame the program. Run the race again on an idle machine."
    : "and no copy stayed up long enough to count as idle. Pass --verbose to see why the copies exit.";
  return `No copy was working when the race gave up at ${formatSeconds(ranMs, 1)}, ${reason}`;
}

/** Explains why a long pause is not held against a program whose TTL is unknown. */
export function explainAssumedGap({ longestGapMs }: RaceLog): string {
  return `No copy worked for more than ${formatSeconds(longestGapMs)}, but the lock's timeout is unknown and may be longer than that. Pass it as --ttl, or pass the longest acceptable pause as --gap.`;
}

/**
 * Returns true if the lock behaves like a Postgres advisory lock: it outlasts a partition or a freeze, but another copy
 * gets it in less than half of that time once the holder's connection is closed. A lock with a TTL takes about as long
 * in both cases.
 */
export function holdsSessionLock(
  { backend, events, periodMs }: RaceLog,
  faults: readonly AssessedFault[],
): boolean {
  const takeoversMs = faults
    .filter(({ kind }) => kind === "halfOpen" || kind === "kill")
    .flatMap((fault) => measureTakeoverMs(events, fault) ?? []);
  const minPauseMs = 2 * (Math.max(...takeoversMs) - periodMs);
  const pauses = faults.filter(({ kind }) => kind === "cut" || kind === "freeze");
  return (
    backend !== undefined &&
    takeoversMs.length > 0 &&
    pauses.some(
      ({ effect, fromMs, toMs }) => effect === "noTakeover" && toMs - fromMs > minPauseMs,
    ) &&
    !pauses.some(({ effect }) => effect === "confirmed")
  );
}

/** Why a fault had nothing to act on, for the kinds that need more than traffic. */
const missingTargets: Partial<Record<RaceFaultKind, string>> = {
  halfOpen: "it had no open connection",
  revoke: "it held no key with a lease",
  deleteKey: "it held no key with a lease",
  compact: "etcd refused the compaction",
  killStandby: "no standby had used its link",
  terminateStandby: "no standby had used its link",
};

function explainIneffective(fault: AssessedFault, backend: string | undefined): string {
  const { server, address } = getServerNames(backend);
  const description = describeInjection(fault, backend);
  const missingTarget = missingTargets[fault.kind];
  if (missingTarget !== undefined)
    return `The fault had no effect: ${description}, but ${missingTarget}. Leave ${preferredRaceFaultName(fault.kind)} out of --faults.`;
  if (fault.effect === "noTraffic") {
    return `The fault had no effect: ${description}, but no traffic was affected. Each copy must reach ${server} through its own address in ${address}.`;
  }
  if (fault.effect === "ignored") {
    const ttlHint =
      backend === undefined
        ? "If the lock's timeout is not an etcd lease, pass it as --ttl."
        : "Check that --ttl is the lock's timeout.";
    return `The fault had no effect: ${description}, but it kept working and no other copy took over. Each copy must hold its lock through its own address in ${address}. ${ttlHint}`;
  }
  const sessionHint =
    backend === undefined
      ? ""
      : " A lock that lasts as long as its session needs halfOpen instead.";
  return `No overlap was possible: ${description}, but no other copy took over. Pass --verbose to see why, or a longer --ttl if the standbys need more time.${sessionHint}`;
}
