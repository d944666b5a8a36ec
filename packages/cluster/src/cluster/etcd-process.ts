import { FaultError } from "../faults/fault-kind.ts";
import type { OwnEtcd, OwnMember } from "../runtimes/cluster-runtime.ts";
import type { EtcdStore } from "../runtimes/etcd-store.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** The cluster's own etcd, as a process that can crash. Both methods reject with a FaultError when etcd is external. */
export interface EtcdProcess {
  /** Whether it is running; always true for an external one. */
  readonly isRunning: boolean;
  /** Ends the process like a crash, and keeps its state. Has no effect if none is running. */
  stop(): Promise<void>;
  /**
   * Starts a process with the state of the last one: every lease has its whole TTL again. Has no effect if one is
   * running.
   */
  start(): Promise<void>;
  /** What it stores. Throws a FaultError for an external etcd, one that is down, and a simulated one. */
  readonly store: EtcdStore;
  /**
   * Starts a new process with the state of a dump: clients connect again, and leases have the time that they had left.
   * Rejects with a FaultError for text that is no dump, and for several members; nothing is changed then.
   */
  load(dump: string): Promise<void>;
  /** Its members, when there are several. Each can be killed, started, frozen and made the leader. */
  readonly members: readonly OwnMember[];
  /** By its name. Throws a FaultError for one that does not exist. */
  member(name: string): OwnMember;
}

/** Controls an etcd and records it in the timeline. */
export function createEtcdProcess(etcd: OwnEtcd | undefined, timeline: Timeline): EtcdProcess {
  let isRunning = true;
  const all = () => etcd?.members ?? [];
  const own = (): OwnEtcd => {
    if (etcd !== undefined) return etcd;
    throw new FaultError("this cluster uses an external etcd: stop and start it there");
  };
  const stop = async () => {
    const process = own();
    if (!isRunning) return;
    isRunning = false;
    timeline.append({ kind: "etcdStopped", endpoint: process.endpoint.address });
    await process.stop();
  };
  const start = async () => {
    const process = own();
    if (isRunning) return;
    await process.start();
    isRunning = true;
    timeline.append({ kind: "etcdStarted", endpoint: process.endpoint.address });
  };
  return {
    get store() {
      const { store } = own();
      if (store !== undefined) return store;
      throw new FaultError(
        isRunning
          ? "etcd's keys are not available, because it has no leader or is simulated"
          : "etcd is down: start it first",
      );
    },
    async load(dump) {
      const process = own();
      if (process.startNextWith === undefined) {
        throw new FaultError("loading a dump requires a single-member etcd on real sockets");
      }
      process.startNextWith(dump);
      await stop();
      await start();
    },
    get members() {
      return all();
    },
    member(name) {
      const members = all();
      const found = members.find((member) => member.name === name);
      if (found !== undefined) return found;
      const names = members.map((member) => member.name).join(", ");
      throw new FaultError(
        members.length === 0
          ? `there is no ${name}: this etcd has one member; start the lab with several`
          : `there is no ${name}; the members of etcd are ${names}`,
      );
    },
    get isRunning() {
      return isRunning;
    },
    stop,
    start,
  };
}
