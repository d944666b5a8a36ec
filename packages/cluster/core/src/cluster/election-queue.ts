import type { Clock } from "@leaderlab/clock";
import {
  contenderPrefix,
  type EtcdClient,
  EtcdClientError,
  type KeyValue,
  prefixEnd,
  resumeWatch,
  untilAvailable,
  type WatchEvent,
} from "@leaderlab/election-core";
import type { ClosableEtcdClient } from "../runtimes/cluster-runtime.ts";

/**
 * A key under the election prefix. Any client can write such a key, so its contents are untrusted.
 */
export interface ElectionKey {
  /** The last segment of the key. For a contender, this is its lease ID in hexadecimal. */
  readonly lease: string;
  /** The key's value. For a contender, this is its `--cluster.id`. */
  readonly id: string;
  /** The lease that the key is attached to, or 0 if there is none. */
  readonly leaseId: bigint;
  readonly createRevision: number;
}

export interface ElectionQueueOptions {
  readonly clock: Clock;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  readonly onChange: (change: "added" | "updated" | "removed", key: ElectionKey) => void;
}

/** Longer keys and values are truncated, because they end up in events and snapshots. */
const maxTextBytes = 256;

/** A local mirror of the keys under the election prefix. */
export class ElectionQueue {
  readonly #options: ElectionQueueOptions;
  readonly #prefix: Uint8Array;
  /** The keys by their raw bytes, oldest first. */
  readonly #keys = new Map<string, ElectionKey>();
  #watchController = new AbortController();
  #isStopped = false;

  constructor(options: ElectionQueueOptions) {
    this.#options = options;
    this.#prefix = contenderPrefix(options.prefix);
  }

  /** Returns the first `limit` keys, oldest first. */
  list(limit: number): readonly ElectionKey[] {
    const keys: ElectionKey[] = [];
    for (const key of this.#keys.values()) if (keys.push(key) >= limit) break;
    return keys;
  }

  /**
   * Mirrors the keys until `stop` is called, across etcd outages and compactions. Each listing uses
   * a new client from `connect`. Never rejects.
   */
  async run(connect: () => ClosableEtcdClient): Promise<void> {
    while (!this.#isStopped) {
      const client = connect();
      this.#watchController = new AbortController();
      const { signal } = this.#watchController;
      try {
        await this.#listAndWatch(client, signal);
      } catch (error) {
        const isCompacted = error instanceof EtcdClientError && error.code === "OUT_OF_RANGE";
        // Any other error means that etcd denied access. The nodes report that error themselves.
        if (!isCompacted && !signal.aborted) return;
      } finally {
        client.close();
      }
    }
  }

  /** Lists the keys again. This is needed when etcd's revisions or the lab's credentials change. */
  resync(): void {
    this.#watchController.abort();
  }

  stop(): void {
    this.#isStopped = true;
    this.#watchController.abort();
  }

  async #listAndWatch(client: EtcdClient, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const range = { key: this.#prefix, rangeEnd: prefixEnd(this.#prefix) };
    const { kvs, revision } = await untilAvailable({ clock, signal, repeatable: true }, () =>
      client.get({ ...range, sortOrder: "ascend", sortTarget: "create" }, signal),
    );
    const revisions = new Map(kvs.map((kv) => [toMapKey(kv), kv.createRevision]));
    for (const [name, { createRevision }] of this.#keys) {
      if (revisions.get(name) !== createRevision) this.#remove(name);
    }
    for (const kv of kvs) this.#put(kv);
    const startRevision = revision + 1;
    for await (const { events } of resumeWatch({ client, clock, range, startRevision, signal })) {
      for (const event of events) this.apply(event);
    }
  }

  /** Applies a change of a key under the prefix. */
  apply({ type, kv }: WatchEvent): void {
    if (type === "put") this.#put(kv);
    else this.#remove(toMapKey(kv));
  }

  #put(kv: KeyValue): void {
    const name = toMapKey(kv);
    const change = this.#keys.has(name) ? "updated" : "added";
    const key = {
      lease: toText(kv.key.subarray(this.#prefix.length)),
      id: toText(kv.value),
      leaseId: kv.lease,
      createRevision: kv.createRevision,
    };
    this.#keys.set(name, key);
    this.#options.onChange(change, key);
  }

  #remove(name: string): void {
    const key = this.#keys.get(name);
    if (key === undefined) return;
    this.#keys.delete(name);
    this.#options.onChange("removed", key);
  }
}

function toMapKey({ key }: KeyValue): string {
  return Buffer.from(key).toString("latin1");
}

function toText(bytes: Uint8Array): string {
  const text = Buffer.from(bytes.subarray(0, maxTextBytes)).toString("utf8");
  return bytes.length > maxTextBytes ? `${text}…` : text;
}
