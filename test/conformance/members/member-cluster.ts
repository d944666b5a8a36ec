import type { Clock } from "@leaderlab/clock";

/** An etcd of three members. Cases use nothing else of it, so that each runs on ours and on real members. */
export interface MemberCluster extends AsyncDisposable {
  /** The time that the members live in. */
  readonly clock: Clock;
  /** In the order of their numbers, which begin at 1. */
  readonly members: readonly Member[];
  /** The connections between two members, in both directions. */
  link(one: number, other: number): MemberLink;
  /** Prepares a member that has not been added yet. `replaced` lists the members that were removed. */
  spare(replaced?: readonly Member[]): Promise<SpareMember>;
}

/** One member: a process, or something that behaves like one. */
export interface Member {
  readonly number: number;
  readonly name: string;
  /** `http://127.0.0.1:PORT` */
  readonly endpoint: string;
  /** The URL from `--listen-metrics-urls`, which answers before the member serves clients. */
  readonly metricsUrl: string;
  /** As SIGKILL does; resolves when the member is gone. */
  kill(): Promise<void>;
  /** Starts it again with its data; resolves when its port accepts connections, which may be long before it answers. */
  start(initialClusterState?: "new" | "existing"): Promise<void>;
  /** Kills the member and erases its data directory. */
  wipe(): Promise<void>;
  /** Everything that the member has logged since its last start. */
  readonly log: string;
  /** As SIGSTOP does: its connections stay open. */
  pause(): void;
  resume(): void;
  /** As SIGTERM does; resolves when the member has ended. */
  stop(): Promise<void>;
  /** Resolves when the member has ended by itself; rejects when it did so with an error. */
  ended(): Promise<void>;
}

/** A member that starts once it was added. */
export interface SpareMember extends Member {
  /** For MemberAdd. */
  readonly peerUrl: string;
}

/** What can go wrong between two members. */
export interface MemberLink {
  /** Holds every byte; connections stay open. */
  cut(): void;
  /** Each way. */
  delay(delayMs: number): void;
  /** What was held arrives, and nothing is late any more. */
  heal(): void;
}

/** Settings that differ from etcd's defaults, for all members. */
export interface MemberSettings {
  readonly quotaBytes?: number;
  readonly heartbeatIntervalMs?: number;
  readonly electionTimeoutMs?: number;
}
