import { FaultError } from "@leaderlab/cluster-faults";
import type { ManagedEtcd, ManagedMember } from "../runtimes/cluster-runtime.ts";
import type { EtcdReplica } from "../runtimes/etcd-replica.ts";
import type { EtcdStore } from "../runtimes/etcd-store.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { Server } from "./cluster-process.ts";
import { EtcdServer } from "./etcd-server.ts";

/**
 * Controls the cluster's built-in etcd. Concurrent calls run one at a time, in order. With an
 * external etcd they reject with a FaultError.
 */
export interface EtcdProcess {
  /** Whether etcd, or any of its members, is running. Always true for an external etcd. */
  readonly isRunning: boolean;
  /** Stops etcd abruptly, like a crash, and keeps its data. Does nothing if it is already stopped. */
  stop(): Promise<void>;
  /** Restarts etcd with its data, resetting every lease to its full TTL. Does nothing if it is running. */
  start(): Promise<void>;
  /** Direct access to the data. Throws a FaultError if etcd is external, stopped or simulated. */
  readonly store: EtcdStore;
  /**
   * Restarts etcd from a dump. Clients have to reconnect, and leases keep their remaining TTL.
   * Rejects with a FaultError, and changes nothing, if the dump is invalid or cannot be loaded here.
   */
  load(dump: string): Promise<void>;
  /** The members of a multi-member etcd. Each can be killed, started, paused or made the leader. */
  readonly members: readonly ManagedMember[];
  /** Returns the member with this name. Throws a FaultError if there is none. */
  member(name: string): ManagedMember;
  /** Returns each member's copy of the data. Empty unless etcd is simulated. */
  replicas(): readonly EtcdReplica[];
}

/**
 * Controls `etcd` and records its starts and stops. `onLoaded` is called after a dump is loaded.
 * `server` takes the signals of a single-member etcd.
 */
export function createEtcdProcess(
  etcd: ManagedEtcd | undefined,
  timeline: Timeline,
  onLoaded: () => void,
  hasExternalEtcd = true,
): EtcdProcess & { readonly server: Server } {
  const requireManaged = (): ManagedEtcd => {
    if (etcd !== undefined) return etcd;
    if (!hasExternalEtcd) throw new FaultError("this lab has no etcd: it needs two or more nodes");
    throw new FaultError("this cluster uses an external etcd: stop and start it there");
  };
  const server = new EtcdServer(requireManaged, timeline, () => etcd?.members);
  return {
    server,
    get store() {
      const { store } = requireManaged();
      if (store !== undefined) return store;
      throw new FaultError(
        server.isListening
          ? "etcd's keys are not available, because it is simulated or all its members are down"
          : "etcd is down: start it first",
      );
    },
    load: (dump) => server.load(dump, onLoaded),
    get members() {
      return etcd?.members ?? [];
    },
    member: (name) => findMember(etcd?.members ?? [], name),
    replicas: () => etcd?.replicas?.() ?? [],
    get isRunning() {
      return server.isListening;
    },
    stop: () => server.kill(),
    start: () => server.start(),
  };
}

function findMember(members: readonly ManagedMember[], name: string): ManagedMember {
  const found = members.find((member) => member.name === name);
  if (found !== undefined) return found;
  const names = members.map((member) => member.name).join(", ");
  throw new FaultError(
    members.length === 0
      ? `there is no ${name}: this etcd has one member; start the lab with several`
      : `there is no ${name}; the members of etcd are ${names}`,
  );
}
