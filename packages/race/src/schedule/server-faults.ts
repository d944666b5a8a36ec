import { type FaultContext, type InjectedFault, undoAll } from "./fault-context.ts";
import type { Harness, Undo } from "./harness.ts";

/** Restarts etcd. */
export async function restartEtcd({ harness, leader }: FaultContext): Promise<InjectedFault> {
  await harness.etcd.stop();
  const undo = isolateAll(harness, () => harness.etcd.start());
  return { target: undefined, sawTraffic: () => leader.traffic.bytes > 0, undo };
}

/** Kills and restarts the etcd member with this index. */
export async function restartMember(
  index: number,
  { harness, leader }: FaultContext,
): Promise<InjectedFault> {
  const { members } = harness.etcd;
  const victim = members[index];
  if (victim === undefined)
    return { target: undefined, sawTraffic: () => false, undo: undoAll([]) };
  await victim.kill();
  const restart = () => victim.start();
  // A cluster of two members loses its quorum.
  const undo = members.length === 2 ? isolateAll(harness, restart) : restart;
  return { target: victim.name, sawTraffic: () => leader.traffic.bytes > 0, undo };
}

/** Revokes the leader's leases or deletes their keys, as an operator might, and waits for the leader to notice. */
export async function takeLockAway(
  action: "revokeLeases" | "deleteKeys",
  { harness, leader, workers, timing, wait }: FaultContext,
): Promise<InjectedFault> {
  const { record, etcd } = harness;
  const fromMs = record.nowMs;
  record.add(leader.name, { kind: "deposed" });
  const heldLock = await etcd[action](leader.name);
  const hasStopped = () =>
    !workers.active.some(({ name, sinceMs }) => name === leader.name && sinceMs <= fromMs);
  return {
    target: leader.name,
    hold: () => wait(heldLock ? timing.takeoverMs : 0, hasStopped),
    sawTraffic: () => heldLock,
    undo: undoAll([]),
  };
}

/** Compacts the history while the standbys are disconnected, so that their watches cannot resume. */
export async function compactHistory({ harness, leader }: FaultContext): Promise<InjectedFault> {
  const standbys = harness.copies.filter((copy) => copy !== leader);
  const undos = await Promise.all(standbys.map((copy) => copy.resetConnections()));
  const isCompacted = await harness.etcd.compact().finally(undoAll(undos));
  return { target: undefined, sawTraffic: () => isCompacted, undo: undoAll([]) };
}

/** Records that no copy can use etcd until `restore` has run, so that no copy is blamed for being idle. */
function isolateAll({ copies, record }: Harness, restore: Undo): Undo {
  for (const { name } of copies) record.add(name, { kind: "isolated" });
  return async () => {
    await restore();
    for (const { name } of copies) record.add(name, { kind: "connected" });
  };
}
