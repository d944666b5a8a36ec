import type { WithDurations } from "@leaderlab/options";
import type { RequestHistory } from "@leaderlab/rpc";
import type { Fault } from "../control/fault.ts";
import type { InjectedFault } from "../control/faults.ts";
import type { Inspection } from "../control/inspection.ts";
import type { StopOptions } from "../etcd-options.ts";

/** Options for `ClusterMember.start`. */
export interface MemberStartOptions {
  /**
   * etcd's --initial-cluster-state, which matters only after `wipe`. Default: "new" for an initial
   * member, and "existing" for one that was added.
   */
  readonly initialClusterState?: "new" | "existing";
}

/** A member of an in-process cluster. It keeps its data when it is killed and restarted. */
export interface ClusterMember {
  /** The member's name, such as `etcd-2`. */
  readonly name: string;
  readonly id: bigint;
  /** The client URL, which stays the same across restarts. It is empty before the first start. */
  readonly endpoint: string;
  readonly isRunning: boolean;
  /** Whether the member is frozen by `pause`. */
  readonly isPaused: boolean;
  /**
   * Whether the member believes that it is the leader. After a partition, two members may briefly
   * both believe this.
   */
  readonly isLeader: boolean;
  readonly isLearner: boolean;
  /** The leader's id according to this member, or undefined if it has no leader. */
  readonly leaderId: bigint | undefined;
  /** The member's current raft term, or 0 while it is stopped. */
  readonly term: number;
  /** Reads the member's own store, like a serializable read. Throws while it is stopped. */
  readonly inspection: Inspection;
  /** The requests and responses since the member's last start. */
  readonly history: RequestHistory;
  /** Stops the member like `kill -9`. Does nothing if it is already stopped. */
  kill(): Promise<void>;
  /** Stops the member like SIGTERM: it resumes if frozen, and a leader first transfers leadership. */
  stop(options?: WithDurations<StopOptions>): Promise<void>;
  /**
   * Starts a stopped or newly added member. It resolves once the port is open, and the member serves
   * clients as soon as there is a quorum. Rejects if the member was removed or its port is in use.
   */
  start(options?: MemberStartOptions): Promise<void>;
  /** Freezes the member like SIGSTOP. Its connections stay open, but it sends no responses. */
  pause(): void;
  /** Resumes a frozen member, like SIGCONT. */
  resume(): void;
  /** Transfers leadership to this member. Rejects if there is no leader or the transfer times out. */
  moveLeader(): Promise<void>;
  /** Injects a fault into this member's calls, until it is undone or the member stops. */
  injectFault(fault: WithDurations<Fault>): InjectedFault;
  /** Whether the member has been removed from the cluster, after which it cannot be started. */
  readonly isRemoved: boolean;
  /**
   * Kills the member and erases its data, like a lost disk. As in etcd, it usually cannot rejoin under
   * its old id: `start` rejects with "has already been bootstrapped", or the member panics if it is
   * started as "existing". To recover, remove it from the cluster and add a new member.
   */
  wipe(): Promise<void>;
}
