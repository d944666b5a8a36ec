import { type Clock, withTimeout } from "@leaderlab/clock";
import { createSerializer } from "@leaderlab/cluster-core/runtime";
import { toKeyValue } from "@leaderlab/election-client/wire";
import {
  contenderPrefix,
  type KeyValue,
  prefixEnd,
  type WatchEvent,
} from "@leaderlab/election-core";
import * as etcd from "@leaderlab/proto/etcd";
import { retryDelayMs } from "@leaderlab/real-lnd/programs";
import { MemberClient } from "./member-client.ts";

/** Receives a new key before any listener does, and resolves with whether the key is its own. */
export type KeyClaimant = (kv: KeyValue) => Promise<boolean>;

/** How long a question to a member may hold up the timeline. */
const queryTimeoutMs = 1000;

/**
 * Follows the election keys on all members at once and merges them by revision, so that it sees
 * every committed change while some members are down, paused or partitioned.
 */
export class ElectionMonitor {
  /** The nodes that are waiting for their key, in the order in which they started. */
  readonly claimants = new Set<KeyClaimant>();
  readonly listeners = new Set<(event: WatchEvent) => void>();
  /** False from a failed `catchUp` until the next change, because the keys may be out of date. */
  isCurrent = true;
  readonly #clock: Clock;
  readonly #range: { readonly key: Uint8Array; readonly range_end: Uint8Array };
  readonly #keys = new Map<string, KeyValue>();
  /** What was left of each lease when its key was deleted. Expired leases are absent. */
  readonly #remainingMs = new Map<bigint, number>();
  readonly #clients = new Map<string, MemberClient>();
  readonly #serialize = createSerializer();
  #revision = 0;

  constructor(clock: Clock, electionPrefix: string) {
    this.#clock = clock;
    const key = contenderPrefix(electionPrefix);
    this.#range = { key, range_end: prefixEnd(key) };
  }

  /** The key that is first in the queue. */
  get oldest(): KeyValue | undefined {
    return this.#keys.values().next().value;
  }

  /** Returns the remaining TTL of a lease that outlived its key, as of the key's deletion. */
  leaseRemainingMs(lease: bigint): number | undefined {
    return this.#remainingMs.get(lease);
  }

  /** Accepts revisions from the beginning again, after etcd's data has been erased. */
  forgetRevision(): void {
    this.#revision = 0;
  }

  /** Follows the member at `address` until the returned function is called. */
  follow(address: string): () => void {
    let client: MemberClient | undefined;
    const stopping = new AbortController();
    const run = async () => {
      while (!stopping.signal.aborted) {
        // A new client connects at once, whereas the old one would be in its backoff.
        client = new MemberClient(address);
        this.#clients.set(address, client);
        await this.#listAndWatch(client, stopping.signal).catch(() => {});
        client.close();
        await this.#clock.sleep(retryDelayMs);
      }
    };
    void run();
    return () => {
      stopping.abort();
      client?.close();
    };
  }

  /** Catches up with the member at `address`, and so with everything that its clients have seen. */
  async catchUp(address: string): Promise<void> {
    const client = this.#clients.get(address);
    const listed = client && withTimeout(this.#clock, 2 * queryTimeoutMs, this.#list(client));
    this.isCurrent = (await listed?.catch(() => undefined)) !== undefined;
  }

  async #list(client: MemberClient): Promise<number> {
    const { header, kvs } = await client.call((rpc, settings) =>
      rpc.unary(etcd.kv.methods.Range, { ...this.#range, serializable: true }, settings),
    );
    const revision = Number(header?.revision);
    const keys = kvs.map(toKeyValue).sort((a, b) => a.createRevision - b.createRevision);
    await this.#serialize(async () => {
      if (revision <= this.#revision) return;
      this.#revision = revision;
      const isIn = (list: readonly KeyValue[], kv: KeyValue) =>
        list.some((other) => toName(other) === toName(kv) && other.modRevision === kv.modRevision);
      const known = [...this.#keys.values()];
      for (const kv of known) if (!isIn(keys, kv)) await this.#apply("delete", kv, client);
      for (const kv of keys) if (!isIn(known, kv)) await this.#apply("put", kv, client);
    });
    return revision;
  }

  async #listAndWatch(client: MemberClient, signal: AbortSignal): Promise<void> {
    const start_revision = String((await this.#list(client)) + 1);
    await client.call(async (rpc, settings) => {
      const watch = rpc.bidi(etcd.watch.methods.Watch, { ...settings, signal });
      watch.send({ create_request: { ...this.#range, start_revision } });
      for await (const { canceled, events } of watch) {
        if (canceled) return;
        await this.#serialize(async () => {
          const seenRevision = this.#revision;
          for (const { type, kv } of events) {
            if (!kv || Number(kv.mod_revision) <= seenRevision) continue;
            this.#revision = Number(kv.mod_revision);
            await this.#apply(type === "DELETE" ? "delete" : "put", toKeyValue(kv), client);
          }
        });
      }
    });
  }

  async #apply(type: WatchEvent["type"], kv: KeyValue, client: MemberClient): Promise<void> {
    const previous = this.#keys.get(toName(kv));
    if (type === "put") {
      this.#keys.set(toName(kv), kv);
      const claimants = previous === undefined ? [...this.claimants] : [];
      for (const claim of claimants) if (await claim(kv)) break;
    } else {
      if (previous !== undefined) await this.#readLease(previous.lease, client);
      this.#keys.delete(toName(kv));
    }
    this.isCurrent = true;
    for (const listener of this.listeners) listener({ type, kv });
  }

  /** A resignation and an expiry both delete the key. Only the lease tells them apart. */
  async #readLease(lease: bigint, client: MemberClient): Promise<void> {
    const request = client.call((rpc, settings) =>
      rpc.unary(etcd.lease.methods.LeaseTimeToLive, { ID: String(lease) }, settings),
    );
    const response = await withTimeout(this.#clock, queryTimeoutMs, request).catch(() => undefined);
    if (response !== undefined && Number(response.grantedTTL) > 0)
      this.#remainingMs.set(lease, Math.max(0, Number(response.TTL)) * 1000);
  }
}

const toName = ({ key }: KeyValue) => Buffer.from(key).toString("latin1");
