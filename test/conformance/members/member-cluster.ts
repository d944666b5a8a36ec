import type { Clock } from "@leaderlab/clock";

/**
 * A three-member etcd cluster. Incidents use only this interface, so they run on both
 * implementations.
 */
export interface MemberCluster extends AsyncDisposable {
  /** The clock that the members run on. */
  readonly clock: Clock;
  /** The members, ordered by number, starting at 1. */
  readonly members: readonly Member[];
  /** The connections between two members, in both directions. */
  link(one: number, other: number): MemberLink;
  /** Prepares a member that has not been added yet. `replaced` lists the members that were removed. */
  spare(replaced?: readonly Member[]): Promise<SpareMember>;
}

/** A cluster member, either a real process or an in-process equivalent. */
export interface Member {
  readonly number: number;
  readonly name: string;
  /** `http://127.0.0.1:PORT` */
  readonly endpoint: string;
  /** The URL from `--listen-metrics-urls`, which responds before the member serves clients. */
  readonly metricsUrl: string;
  /** Kills the member, like SIGKILL, and waits for it to exit. */
  kill(): Promise<void>;
  /**
   * Restarts the member with its data. Resolves when its port accepts connections, which may be
   * long before it serves requests.
   */
  start(initialClusterState?: "new" | "existing"): Promise<void>;
  /** Kills the member and erases its data directory. */
  wipe(): Promise<void>;
  /** Everything that the member has logged since its last start. */
  readonly log: string;
  /** Pauses the member, like SIGSTOP. Its connections stay open. */
  pause(): void;
  resume(): void;
  /** Stops the member gracefully, like SIGTERM, and waits for it to exit. */
  stop(): Promise<void>;
  /** Resolves when the member exits by itself. Rejects if it exits with an error. */
  ended(): Promise<void>;
}

/** A member that can start after it has been added to the cluster. */
export interface SpareMember extends Member {
  /** The URL to pass to MemberAdd. */
  readonly peerUrl: string;
}

/** Injects faults into the link between two members. */
export interface MemberLink {
  /** Holds back all traffic. Connections stay open. */
  partition(): void;
  /** Delays traffic in each direction. */
  delay(delayMs: number): void;
  /** Delivers the held traffic and removes any delay. */
  heal(): void;
}

/** Settings that differ from etcd's defaults, for all members. */
export interface MemberSettings {
  readonly quotaBytes?: number;
  readonly heartbeatIntervalMs?: number;
  readonly electionTimeoutMs?: number;
}
