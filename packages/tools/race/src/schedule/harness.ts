import type { ExitStatus } from "@leaderlab/processes";
import type { RaceRecord } from "./race-record.ts";

export type { ExitStatus };

/** The environment of a race. `LiveHarness` uses real processes and sockets, and the tests use a simulation. */
export interface Harness {
  readonly record: RaceRecord;
  readonly copies: readonly Copy[];
  /** With a `backend`, it has no members and no leases, and cannot be used for faults. */
  readonly etcd: EtcdControl;
  /** The address of the user's server. Undefined for the built-in etcd. */
  readonly backend?: string | undefined;
}

/** Removes a fault. */
export type Undo = () => Promise<void>;

/** Counters of a copy's link to the server. */
export interface LinkTraffic {
  /** The number of bytes sent over the link, including bytes that a fault has blocked. */
  readonly bytes: number;
  readonly acceptedConnections: number;
  readonly openConnections: number;
}

/** One copy of the program, with its own link to the server. It outlives restarts of its process. */
export interface Copy {
  readonly name: string;
  readonly isRunning: boolean;
  readonly isFrozen: boolean;
  /** Whether the copy is partitioned from the server. */
  readonly isCut: boolean;
  /** Whether `kill` or `terminate` was called since the last start. */
  readonly stopRequested: boolean;
  /** The number of times that its process has crashed or exited with an error. */
  readonly failures: number;
  /** The status of its latest exit, or undefined if it has not exited yet. */
  readonly lastExit: ExitStatus | undefined;
  /** Its most recent lines of stdout and stderr. */
  readonly lines: readonly { readonly text: string }[];
  readonly traffic: LinkTraffic;
  /** Starts the process unless it is already running. */
  start(): Promise<void>;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
  /** Sends SIGTERM, then SIGKILL after `graceMs`, and waits for the exit. */
  terminate(graceMs: number): Promise<void>;
  /** Sends SIGSTOP. */
  freeze(): void;
  /** Sends SIGCONT. */
  wake(): void;
  /** Partitions the copy from the server. Connections stay open, but nothing gets through. */
  cut(): Promise<void>;
  /** Ends the partition. */
  heal(): Promise<void>;
  /** Adds latency to its link. */
  slowDown(): Promise<Undo>;
  /** Resets its open connections, and keeps resetting new connections until the fault is undone. */
  resetConnections(): Promise<Undo>;
  /** Resets each connection that has carried a request as soon as its response is due, and then calls `onReset`. */
  resetRequests(onReset: () => void): Undo;
  /** Closes the server's side of its open connections. Undoing it resets the copy's side. */
  halfOpen(): Promise<Undo>;
  /** Makes etcd answer this copy's requests with UNAVAILABLE. */
  failRequests(): Promise<Undo>;
  /** Delays one direction of its link. */
  delay(direction: "toServer" | "toClient", latencyMs: number): Promise<Undo>;
  /** Calls the listener after each line and each exit. Returns a function that unsubscribes. */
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
  /** Revokes the leases of a copy's keys. Returns false if there were none, or etcd refused. */
  revokeLeases(copy: string): Promise<boolean>;
  /** Deletes the keys that have a lease of this copy, and keeps the leases. Returns false like `revokeLeases`. */
  deleteKeys(copy: string): Promise<boolean>;
  /** Advances the revision and discards all history before it. Returns false if etcd refused. */
  compact(): Promise<boolean>;
  /** Answers every request with UNAVAILABLE. */
  failRequests(): Promise<Undo>;
}
