import type { RaceFaultKind } from "../model/race-fault.ts";
import type { Copy, Harness, Undo } from "./harness.ts";

/** The time between SIGTERM and SIGKILL. Kubernetes allows 30 s, which would make a race slow. */
const terminationGraceMs = 5000;

/** A fault that is active. */
export interface InjectedFault {
  /** The copy or etcd member; undefined if the fault affects all copies. */
  readonly target: string | undefined;
  /** For `terminate`, resolves when the process has exited. */
  readonly applied?: Promise<void>;
  /** Returns true if the affected links have been in use. */
  sawTraffic(): boolean;
  readonly undo: Undo;
}

/** Injects a fault. `leader` is the target if the fault affects a single copy. */
export async function injectFault(
  { kind, member = 0 }: { readonly kind: RaceFaultKind; readonly member?: number },
  leader: Copy,
  harness: Harness,
): Promise<InjectedFault> {
  const { copies, etcd } = harness;
  const target = leader.name;
  const usesEtcd = () => leader.traffic.bytes > 0;
  switch (kind) {
    case "cut":
      await leader.cut();
      return { target, sawTraffic: watchTraffic([leader]), undo: () => leader.heal() };
    case "freeze":
      leader.freeze();
      return { target, sawTraffic: usesEtcd, undo: async () => leader.wake() };
    case "kill":
      await leader.kill();
      return { target, sawTraffic: usesEtcd, undo: () => leader.start() };
    case "terminate": {
      const applied = leader.terminate(terminationGraceMs);
      return { target, applied, sawTraffic: usesEtcd, undo: () => leader.start() };
    }
    case "reset": {
      const wasConnected = leader.traffic.openConnections > 0;
      const hasConnected = watchTraffic([leader]);
      const undo = await leader.resetConnections();
      return { target, sawTraffic: () => wasConnected || hasConnected(), undo };
    }
    case "slow": {
      const undos = await Promise.all(copies.map((copy) => copy.slowDown()));
      return { target: undefined, sawTraffic: watchTraffic(copies), undo: undoAll(undos) };
    }
    case "outage": {
      const connected = copies.filter(({ isCut }) => !isCut);
      await Promise.all(connected.map((copy) => copy.cut()));
      const undo = undoAll(connected.map((copy) => () => copy.heal()));
      return { target: undefined, sawTraffic: watchTraffic(connected), undo };
    }
    case "etcdAway": {
      await etcd.stop();
      const undo = isolateAll(harness, () => etcd.start());
      return { target: undefined, sawTraffic: usesEtcd, undo };
    }
    case "memberAway": {
      const victim = etcd.members[member];
      if (victim === undefined)
        return { target: undefined, sawTraffic: () => false, undo: undoAll([]) };
      await victim.kill();
      const restart = () => victim.start();
      // A cluster of two members loses its quorum.
      const undo = etcd.members.length === 2 ? isolateAll(harness, restart) : restart;
      return { target: victim.name, sawTraffic: usesEtcd, undo };
    }
  }
}

/** Returns a function that reports whether any of these copies has used its link since this call. */
function watchTraffic(copies: readonly Copy[]): () => boolean {
  const count = () =>
    copies.reduce((sum, { traffic }) => sum + traffic.bytes + traffic.acceptedConnections, 0);
  const before = count();
  return () => count() > before;
}

function undoAll(undos: readonly Undo[]): Undo {
  return async () => void (await Promise.all(undos.map((undo) => undo())));
}

/** Records that no copy can use etcd until `restore` has run, so that no copy is blamed for being idle. */
function isolateAll({ copies, record }: Harness, restore: Undo): Undo {
  for (const { name } of copies) record.add(name, { kind: "isolated" });
  return async () => {
    await restore();
    for (const { name } of copies) record.add(name, { kind: "connected" });
  };
}
