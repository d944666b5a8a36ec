import type { RaceRecord } from "./race-record.ts";

/** What a race runs on: real processes and sockets in production, and a simulation in this package's tests. */
export interface Harness {
  readonly record: RaceRecord;
  readonly copies: readonly Copy[];
  readonly etcd: EtcdControl;
}

/** Removes a fault. */
export type Undo = () => Promise<void>;

/** How a process exited: with an exit code, or by a signal. */
export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Counters of a copy's link to etcd. */
export interface LinkTraffic {
  /** Includes bytes that a fault holds back. */
  readonly bytes: number;
  readonly acceptedConnections: number;
  readonly openConnections: number;
}

/** One copy of the program, with its own link to etcd. It outlives restarts of its process. */
export interface Copy {
  readonly name: string;
  readonly isRunning: boolean;
  readonly isFrozen: boolean;
  /** Whether it is partitioned from etcd. */
  readonly isCut: boolean;
  /** Whether `kill` or `terminate` was called since the last start. */
  readonly wasAsked: boolean;
  /** How often its process has failed on its own. */
  readonly failures: number;
  /** Undefined until its process has exited once. */
  readonly lastEnd: ProcessEnd | undefined;
  /** Its most recent lines of stdout and stderr. */
  readonly lines: readonly { readonly text: string }[];
  readonly traffic: LinkTraffic;
  /** Starts its process unless it is running. */
  start(): Promise<void>;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
  /** Sends SIGTERM, then SIGKILL after `graceMs`, and waits for the exit. */
  terminate(graceMs: number): Promise<void>;
  /** Sends SIGSTOP. */
  freeze(): void;
  /** Sends SIGCONT. */
  wake(): void;
  /** Partitions it from etcd. Connections stay open, but nothing gets through. */
  cut(): Promise<void>;
  /** Ends the partition. */
  heal(): Promise<void>;
  /** Adds latency to its link. */
  slowDown(): Promise<Undo>;
  /** Resets its open connections to etcd, and new ones until undone. */
  resetConnections(): Promise<Undo>;
  /** Calls back after each line and each exit. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}

/** The race's etcd. */
export interface EtcdControl {
  /** Empty for a single-member etcd. */
  readonly members: readonly {
    readonly name: string;
    kill(): Promise<void>;
    start(): Promise<void>;
  }[];
  /** Whether any key has been written. */
  readonly hasWrites: boolean;
  /** Returns the TTLs of the current leases, in milliseconds. */
  listLeaseTtls(): readonly number[];
  stop(): Promise<void>;
  start(): Promise<void>;
}
