import type { PlannedFault } from "../model/race-fault.ts";
import {
  excuseIdling,
  type FaultContext,
  type InjectedFault,
  undoAll,
  watchTraffic,
} from "./fault-context.ts";
import type { Undo } from "./harness.ts";
import { closeServerSide, delayTraffic, partition, resetConnections } from "./link-faults.ts";
import {
  compactHistory,
  failRequests,
  restartEtcd,
  restartMember,
  takeLockAway,
} from "./server-faults.ts";
import { killOthers, partitionOneStandby, restartStandby } from "./standby-faults.ts";

/** The time between SIGTERM and SIGKILL. Kubernetes allows 30 s, which would make a race slow. */
const terminationGraceMs = 5000;

/** Injects a fault. The context's `leader` or its first standby is the target if the fault affects a single copy. */
export async function injectFault(
  fault: PlannedFault,
  context: FaultContext,
): Promise<InjectedFault> {
  const { harness, leader, wait } = context;
  const { copies } = harness;
  const target = leader.name;
  const usesLink = () => leader.traffic.bytes > 0;
  // A lock that belongs to a session stays taken for as long as its holder is partitioned or frozen.
  const mayKeepLock = (undo: Undo) =>
    harness.backend === undefined ? undo : excuseIdling(harness, undo);
  switch (fault.kind) {
    case "cut":
      await leader.cut();
      return { target, sawTraffic: watchTraffic([leader]), undo: mayKeepLock(() => leader.heal()) };
    case "freeze":
      leader.freeze();
      return { target, sawTraffic: usesLink, undo: mayKeepLock(async () => leader.wake()) };
    case "kill":
      await leader.kill();
      return { target, sawTraffic: usesLink, undo: () => leader.start() };
    case "terminate": {
      const exited = leader.terminate(terminationGraceMs);
      const hold = () => exited.then(() => wait(fault.lastsMs));
      return { target, hold, sawTraffic: usesLink, undo: () => leader.start() };
    }
    case "slow": {
      const undos = await Promise.all(copies.map((copy) => copy.slowDown()));
      // A program whose timeouts are shorter than the latency is right not to work meanwhile.
      const undo = excuseIdling(harness, undoAll(undos));
      return { target: undefined, sawTraffic: watchTraffic(copies), undo };
    }
    case "outage":
      return partition(copies);
    case "cutStandby":
      return partition(copies.filter((copy) => copy !== leader));
    case "cutOneStandby":
      return partitionOneStandby(context);
    case "killStandby":
      return restartStandby(fault, context, (copy) => copy.kill());
    case "terminateStandby":
      return restartStandby(fault, context, (copy) => copy.terminate(terminationGraceMs));
    case "killOthers":
      return killOthers(context);
    case "reset":
      return resetConnections(context);
    case "halfOpen":
      return closeServerSide(fault, context);
    case "delay":
      return delayTraffic(fault, context);
    case "etcdAway":
      return restartEtcd(context);
    case "memberAway":
      return restartMember(fault.member ?? 0, context);
    case "revoke":
      return takeLockAway("revokeLeases", context);
    case "deleteKey":
      return takeLockAway("deleteKeys", context);
    case "compact":
      return compactHistory(context);
    case "errors":
      return failRequests(fault, context);
  }
}
