import type { BackendLinks, Cluster } from "@leaderlab/cluster-core";
import type { EtcdVersion } from "../model/copy-event.ts";
import type { EtcdControl } from "../schedule/harness.ts";

/** How an etcd member answers when it has lost contact with the others. */
export const unavailable = {
  method: "*",
  code: "UNAVAILABLE",
  text: "etcdserver: request timed out",
} as const;

/** A lease in the built-in etcd. */
export interface OwnedLease {
  readonly id: bigint;
  readonly ttlMs: number;
  readonly remainingMs: number;
  readonly keys: readonly string[];
  /** Returns the copy that holds the lease, if that is known. */
  findOwner(): string | undefined;
}

/** The server that holds the lock: the built-in etcd, or the user's backend. */
export interface LockServer extends Omit<BackendLinks, "inject"> {
  /** The second half of a link's name, and the name of the server's placeholder. */
  readonly name: "etcd" | "backend";
  /** Undefined for a backend. */
  readonly cluster: Cluster | undefined;
  readonly etcd: EtcdControl & {
    /** Throws while etcd is down. */
    hasKey(key: string): boolean;
    /** Returns undefined while etcd is down. */
    listLeases(): readonly OwnedLease[] | undefined;
  };
  /** Returns what is known about the lock's history at this instant. */
  readVersion(): EtcdVersion;
}
