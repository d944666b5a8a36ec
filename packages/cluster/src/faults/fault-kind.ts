import type { z } from "zod";
import type { LinkName } from "./link-name.ts";
import type { Direction, Toxic } from "./toxic.ts";

/** What a cluster runs on: real sockets, or memory with a virtual clock. */
export type RuntimeKind = "sockets" | "memory";

/** Reverts a fault; called once. */
export type Undo = () => void | Promise<void>;

/** A fault inside etcd, like `EtcdServer.injectFault` of etcd-server. */
export interface RpcFault {
  readonly method: string;
  readonly code?: string;
  readonly text?: string;
  readonly delayMs?: number;
  readonly rate?: number;
  readonly count?: number;
}

/** A toxic and the links that it affects. */
export interface AppliedToxic {
  readonly link: LinkName;
  readonly direction: Direction | "both";
  readonly toxic: Toxic;
}

/**
 * What faults can affect; each runtime has its own. Every method throws (or rejects with) a FaultError, which says what
 * this cluster does not have or support.
 */
export interface FaultTargets {
  readonly fabric: RuntimeKind;
  /** Adds a toxic to every matching link, including open connections. */
  addToxic(applied: AppliedToxic): Undo | Promise<Undo>;
  /** Freezes a node like SIGSTOP. */
  pauseNode(node: string): Undo | Promise<Undo>;
  /** Makes a node's clock run faster (above 0) or slower than the cluster's. */
  driftClock(node: string, partsPerMillion: number, skewMs?: number): Undo | Promise<Undo>;
  /** Ends etcd's process, or that of one member; undoing it starts a new one with the old state. */
  stopEtcd(stopMs: number, member?: string): Undo | Promise<Undo>;
  strikeRpc(fault: RpcFault): Undo | Promise<Undo>;
}

/** An invalid or impossible fault. The message says what is possible. */
export class FaultError extends Error {
  override readonly name = "FaultError";
}

/** Everything about one kind of fault, in one file. */
export interface FaultKind<Schema extends z.ZodType = z.ZodType> {
  /** The fields, `kind` included: types, JSON schema and validation come from it. */
  readonly schema: Schema;
  /** What it affects. */
  readonly on: "link" | "node" | "etcd";
  /** Where it is supported. */
  readonly fabrics: readonly RuntimeKind[];
  /** What it does, as one sentence without a full stop, for help texts and menus. */
  readonly summary: string;
  /** A description of one such fault: `lnd-1:etcd carries nothing`. */
  describe(spec: z.infer<Schema>): string;
  start(spec: z.infer<Schema>, targets: FaultTargets): Undo | Promise<Undo>;
}

/** All of them. */
export const everyRuntime: readonly RuntimeKind[] = ["sockets", "memory"];
