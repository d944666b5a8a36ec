// The groups of faults that the scheduler treats alike.
import {
  leaderFaultKinds,
  type RaceFaultKind,
  singleStandbyFaultKinds,
  standbyFaultKinds,
} from "../model/race-fault.ts";

/** The next fault does not wait for the end of these, so that elections also happen while they are active. */
export const backgroundFaultKinds: readonly RaceFaultKind[] = ["slow", "memberAway"];
/** These faults start only when no background fault is active. */
export const exclusiveFaultKinds: readonly RaceFaultKind[] = [
  ...standbyFaultKinds,
  ...singleStandbyFaultKinds,
  "halfOpen",
  "delay",
  "revoke",
  "deleteKey",
  "errors",
  "killOthers",
];
/**
 * A leader can survive these. If one of them ends its renewals unnoticed, that shows only a TTL later, so the faults
 * that would depose it wait for that long.
 */
export const survivableFaultKinds: readonly RaceFaultKind[] = ["reset", "etcdAway", "memberAway"];
/** These faults end a process, and are undone by restarting it. */
export const fatalFaultKinds: readonly RaceFaultKind[] = [
  "kill",
  "terminate",
  "killOthers",
  "killStandby",
  "terminateStandby",
];
/** Besides the faults of the leader, these end its term. */
export const deposingFaultKinds: readonly RaceFaultKind[] = [
  ...leaderFaultKinds,
  "outage",
  "errors",
  "killOthers",
];

/** Two of these faults at once would lose etcd's quorum or restart a member twice. */
export const etcdFaultKinds: readonly RaceFaultKind[] = ["etcdAway", "memberAway"];
