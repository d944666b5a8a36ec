// Faults that single out one standby.
import type { PlannedFault } from "../model/race-fault.ts";
import { type FaultContext, type InjectedFault, undoAll, watchTraffic } from "./fault-context.ts";
import type { Copy } from "./harness.ts";

const noStandby: InjectedFault = { target: undefined, sawTraffic: () => false, undo: undoAll([]) };

/**
 * Ends the process of the next standby in line with `stop`, and restarts it. This exposes a contender that takes over as
 * soon as the one ahead of it is gone, without checking whether that one was the leader.
 */
export function restartStandby(
  { lastsMs }: PlannedFault,
  { standbys: [standby], wait }: FaultContext,
  stop: (copy: Copy) => Promise<void>,
): InjectedFault {
  if (standby === undefined) return noStandby;
  const exited = stop(standby);
  return {
    target: standby.name,
    hold: () => exited.then(() => wait(lastsMs)),
    sawTraffic: () => standby.traffic.bytes > 0,
    undo: () => standby.start(),
  };
}

/** Partitions the next standby in line. */
export async function partitionOneStandby({
  standbys: [standby],
}: FaultContext): Promise<InjectedFault> {
  if (standby === undefined) return noStandby;
  await standby.cut();
  return { target: standby.name, sawTraffic: watchTraffic([standby]), undo: () => standby.heal() };
}

/**
 * Kills every copy but the last standby in line, which is normally the previous leader. If that one never campaigns
 * again, the other standbys would hide it.
 */
export async function killOthers({ leader, standbys }: FaultContext): Promise<InjectedFault> {
  if (standbys.length === 0) return noStandby;
  const victims = [leader, ...standbys.slice(0, -1)];
  await Promise.all(victims.map((copy) => copy.kill()));
  const undo = undoAll(victims.map((copy) => () => copy.start()));
  return { target: undefined, sawTraffic: () => leader.traffic.bytes > 0, undo };
}
