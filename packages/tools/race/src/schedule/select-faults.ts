import {
  optionalFaultKinds,
  type RaceFaultKind,
  raceFaultKinds,
  type SkippedFault,
  serverFaultKinds,
} from "../model/race-fault.ts";
import type { ScheduleOptions } from "./race-options.ts";

/** The kinds of fault that a race injects once there is a leader, and the ones that it cannot. */
export interface FaultSelection {
  readonly kinds: readonly RaceFaultKind[];
  readonly skipped: readonly SkippedFault[];
}

/** Selects the kinds of fault that the options ask for and that the server and the program allow. */
export function selectFaults(
  { plan, kinds, etcdMembers }: ScheduleOptions,
  { backend, hasLeases }: { readonly backend: string | undefined; readonly hasLeases: boolean },
): FaultSelection {
  if (plan !== undefined) {
    const planned = plan.filter(({ isAtStart }) => !isAtStart).map(({ kind }) => kind);
    return { kinds: [...new Set(planned)], skipped: [] };
  }
  const wanted = [
    ...new Set(kinds ?? raceFaultKinds.filter((kind) => !optionalFaultKinds.includes(kind))),
  ].filter((kind) => kind !== "memberAway" || etcdMembers > 1);
  const findObstacle = (kind: RaceFaultKind) => {
    if (backend !== undefined && serverFaultKinds.includes(kind))
      return "needs control of the server";
    return !hasLeases && (kind === "revoke" || kind === "deleteKey") ? "needs a lease" : undefined;
  };
  return {
    kinds: wanted.filter((kind) => findObstacle(kind) === undefined),
    skipped: wanted.flatMap((kind) => {
      const reason = findObstacle(kind);
      // The name `etcdAway` would be misleading for another server.
      return reason === undefined ? [] : { name: kind === "etcdAway" ? "restart" : kind, reason };
    }),
  };
}
