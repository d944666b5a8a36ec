import type { RequestHistory } from "@leaderlab/rpc";
import type { Fault } from "../control/fault.ts";
import type { InjectedFault } from "../control/faults.ts";
import type { Inspection } from "../control/inspection.ts";
import type { StopOptions } from "../etcd-options.ts";

/** A member of a cluster in this process. It can be killed, and started again with everything that it had on its disk. */
export interface ClusterMember {
  /** `etcd-2` */
  readonly name: string;
  readonly id: bigint;
  /** `http://127.0.0.1:PORT`; the same after a restart. Empty before the first start. */
  readonly endpoint: string;
  readonly isRunning: boolean;
  /** Whether it is frozen. */
  readonly isPaused: boolean;
  /** Whether it says that it leads. For a moment two members may. */
  readonly isLeader: boolean;
  readonly isLearner: boolean;
  /** The id of the member that leads, as this one knows it; undefined when it knows none. */
  readonly leaderId: bigint | undefined;
  /** The number of the election that it knows last; 0 while it does not run. */
  readonly term: number;
  /** What it answers to a client that accepts old data. Throws an Error while it does not run. */
  readonly inspection: Inspection;
  /** The requests of clients and the responses, since its last start. */
  readonly history: RequestHistory;
  /** Ends it like `kill -9`. Has no effect if it does not run. */
  kill(): Promise<void>;
  /** Ends it like SIGTERM: a leader hands over first. A frozen one continues before that. */
  stop(options?: StopOptions): Promise<void>;
  /**
   * Starts it again, or for the first time if it was added while the cluster runs. Resolves when its port is open; it
   * answers as soon as there is a quorum. Has no effect if it runs. Rejects when it was removed from the cluster, and
   * with Node's error when its port is taken.
   */
  start(): Promise<void>;
  /** Freezes it like SIGSTOP: its connections stay open, and nothing is answered. */
  pause(): void;
  /** Lets it continue. */
  resume(): void;
  /** Makes it the leader. Rejects when nobody leads, when it may not, and when it has not taken over in 7 seconds. */
  moveLeader(): Promise<void>;
  /** Injects a fault into its answers until it is undone, or the process ends. */
  injectFault(fault: Fault): InjectedFault;
}
