import { FaultError, type FaultTargets } from "@leaderlab/cluster-faults";
import type { ClusterRuntime, ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { EtcdProcess } from "./etcd-process.ts";
import { failCalls } from "./fail-calls.ts";
import type { PostgresProcess } from "./postgres-process.ts";

export interface FaultTargetsDeps {
  readonly runtime: ClusterRuntime;
  readonly nodes: readonly ClusterNode[];
  /** Looks up a node by name. Throws if there is none. */
  node(name: string): ClusterNode;
  readonly process: EtcdProcess;
  /** Undefined when etcd is external. */
  readonly etcd: ManagedEtcd | undefined;
  /** Whether a name means Postgres, rather than a peer that is called so. */
  isPostgres(name: string): boolean;
  /** Throws a FaultError that says why the cluster has no Postgres of its own. */
  requirePostgres(): PostgresProcess;
  /** Aborts when the cluster begins to stop. */
  readonly stopSignal: AbortSignal;
}

/** Connects the fault kinds to a cluster's nodes, links and etcd. */
export function createFaultTargets(deps: FaultTargetsDeps): FaultTargets {
  const { runtime, etcd, process, isPostgres } = deps;
  return {
    failCalls: (fault) =>
      failCalls(fault, fault.node === undefined ? deps.nodes : [deps.node(fault.node)]),
    lockTable: (table) => deps.requirePostgres().lockTable(table),
    runtime: runtime.kind,
    addToxic(applied) {
      if (isPostgres(applied.link.to)) deps.requirePostgres();
      return runtime.addToxic(applied);
    },
    async pauseNode(name) {
      if (isPostgres(name)) {
        const postgres = deps.requirePostgres();
        await postgres.pause();
        return async () => void (await postgres.resume());
      }
      const member = process.members.find((candidate) => candidate.name === name);
      if (member !== undefined) {
        member.pause();
        return () => member.resume();
      }
      const node = deps.node(name);
      await node.pause();
      return () => (node.isPaused ? node.resume() : undefined);
    },
    driftClock(name, partsPerMillion, skewMs = 0) {
      const node = deps.node(name);
      const previousDrift = node.driftPartsPerMillion;
      node.drift(partsPerMillion);
      node.shiftClock(skewMs);
      return () => {
        node.drift(previousDrift);
        node.shiftClock(-skewMs);
      };
    },
    async stopEtcd(stopMs, name) {
      const { clock } = runtime;
      const exitAtMs = clock.now() + stopMs;
      const target = name === undefined ? process : process.member(name);
      await ("kill" in target ? target.kill() : target.stop());
      return async () => {
        const remainingMs = exitAtMs - clock.now();
        // Skip the rest of the shutdown delay if the cluster is stopping.
        if (remainingMs > 0) await clock.sleep(remainingMs, deps.stopSignal).catch(() => {});
        await target.start();
      };
    },
    isEtcdRunning: (name) => (name === undefined ? process : process.member(name)).isRunning,
    strikeRpc(fault) {
      if (etcd === undefined) {
        throw new FaultError(
          "this fault needs the built-in etcd, and this lab has an external etcd or none",
        );
      }
      return etcd.injectFault(fault);
    },
  };
}
