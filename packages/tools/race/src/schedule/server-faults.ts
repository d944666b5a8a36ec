import type { PlannedFault } from "../model/race-fault.ts";
import {
  excuseIdling,
  type FaultContext,
  type InjectedFault,
  undoAll,
  watchTraffic,
} from "./fault-context.ts";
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
  context: FaultContext,
): Promise<InjectedFault> {
  const { harness, leader, timing, wait } = context;
  const { record, etcd } = harness;
  const hasStopped = watchTerm(context);
  record.add(leader.name, { kind: "deposed" });
  const heldLock = await etcd[action](leader.name);
  return {
    target: leader.name,
    hold: () => wait(heldLock ? timing.takeoverMs : 0, hasStopped),
    sawTraffic: () => heldLock,
    undo: undoAll([]),
  };
}

/**
 * Answers every request with an error until the leader's lease has expired. No standby can take over meanwhile, so a
 * leader that is still working then keeps getting errors, as from a member that recovers later than the others.
 */
export async function failRequests(
  { lastsMs }: PlannedFault,
  context: FaultContext,
): Promise<InjectedFault> {
  const { harness, leader, timing, wait } = context;
  const hasStopped = watchTerm(context);
  const restoreStandbys = await harness.etcd.failRequests();
  const restoreLeader = await leader.failRequests();
  return {
    target: undefined,
    async hold() {
      await wait(lastsMs);
      await restoreStandbys();
      await wait(timing.takeoverMs, hasStopped);
    },
    sawTraffic: watchTraffic(harness.copies),
    undo: excuseIdling(harness, restoreLeader),
  };
}

/** Returns a function that reports whether the leader's current term has ended. */
function watchTerm({ harness, leader, workers }: FaultContext): () => boolean {
  const fromMs = harness.record.nowMs;
  return () =>
    !workers.active.some(({ name, sinceMs }) => name === leader.name && sinceMs <= fromMs);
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
