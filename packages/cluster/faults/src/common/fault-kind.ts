import type { z } from "zod";
import type { ErrorCode } from "./fields.ts";
import type { LinkName } from "./link-name.ts";
import type { Direction, Toxic } from "./toxic.ts";

/** The runtime of a cluster: real sockets, or an in-memory simulation on a virtual clock. */
export type RuntimeKind = "sockets" | "memory";

/** Reverts a fault. It is called at most once. */
export type Undo = () => void | Promise<void>;

/** A fault that makes etcd reject or delay requests. See `EtcdServer.injectFault`. */
export interface RpcFault {
  readonly method: string;
  readonly code?: string;
  readonly text?: string;
  readonly delayMs?: number;
  readonly rate?: number;
  readonly count?: number;
  /** Selects the clients to affect by their `host:port`. Only the sockets runtime supports it. */
  readonly matchesPeer?: (peer: string) => boolean;
  /**
   * Registers a function that returns the number of affected requests. Called once per etcd
   * process.
   */
  readonly addHitCounter?: (count: () => number) => void;
}

/** A fault that makes lnd fail an app's calls. */
export interface CallFault extends Pick<RpcFault, "method" | "count" | "addHitCounter"> {
  /** Default: all of the cluster's nodes. */
  readonly node?: string;
  readonly code: ErrorCode;
  readonly message: string;
  /** How many responses arrive before the error. Undefined if the call never takes effect. */
  readonly responses: number | undefined;
  /** Called when `count` calls have failed. */
  onSpent(): void;
}

/** A toxic and the links that it affects. */
export interface AppliedToxic {
  readonly link: LinkName;
  readonly direction: Direction | "both";
  readonly toxic: Toxic;
}

/**
 * The operations through which faults act on a cluster. Each method throws (or rejects with) a
 * FaultError if the cluster lacks the target or does not support the operation.
 */
export interface FaultTargets {
  readonly runtime: RuntimeKind;
  /** Adds a toxic to every matching link, including open connections. */
  addToxic(applied: AppliedToxic): Undo | Promise<Undo>;
  /** Pauses a node, like SIGSTOP. */
  pauseNode(node: string): Undo | Promise<Undo>;
  /** Makes a node's clock run faster (above 0) or slower than the cluster's. */
  driftClock(node: string, partsPerMillion: number, skewMs?: number): Undo | Promise<Undo>;
  /** Stops etcd, or one member. Undoing this restarts it with its data. */
  stopEtcd(stopMs: number, member?: string): Undo | Promise<Undo>;
  /** Returns true if etcd, or the given member, is running. */
  isEtcdRunning?(member?: string): boolean;
  /** Injects an RPC fault, which makes etcd reject or delay requests. */
  strikeRpc(fault: RpcFault): Undo | Promise<Undo>;
  /** Makes lnd fail an app's calls. Undefined where there is no lnd. */
  failCalls?(fault: CallFault): Undo | Promise<Undo>;
  /** Locks a Postgres table. Undefined unless the cluster manages a Postgres. */
  lockTable?(table: string): Undo | Promise<Undo>;
}

/** Thrown for a fault that is invalid or not supported by the cluster. */
export class FaultError extends Error {
  override readonly name = "FaultError";
  /** @internal Makes it a `LabError`. */
  readonly code: string = "LAB_INVALID_ARGUMENT";
}

/** The definition of one kind of fault. */
export interface FaultKind<Schema extends z.ZodType = z.ZodType> {
  /**
   * The fault's fields, including `kind`. Types, validation and the JSON schema are derived from
   * it.
   */
  readonly schema: Schema;
  /** The type of target. */
  readonly on: "link" | "node" | "etcd" | "postgres";
  /** The runtimes that support this kind of fault. */
  readonly runtimes: readonly RuntimeKind[];
  /** A one-sentence summary without a trailing period, for help texts and menus. */
  readonly summary: string;
  /** Describes one instance of the fault in a line. */
  describe(spec: z.infer<Schema>): string;
  /** Injects the fault. One that runs out may call `end` later, which undoes it. */
  start(spec: z.infer<Schema>, targets: FaultTargets, end: () => void): Undo | Promise<Undo>;
}

export const allRuntimes: readonly RuntimeKind[] = ["sockets", "memory"];
