import type { Channel } from "@leaderlab/ledger";
import {
  type BucketPath,
  hexKey,
  type KeyValueStore,
  readRecord,
  updateBuckets,
  viewBuckets,
  writeRecord,
} from "@leaderlab/lnd-node";
import { getChannelPoint } from "./describe-channel.ts";

/** lnd's bucket of open channels, keyed here by channel point. */
const openChannels: BucketPath = ["channeldb", "open-chan-bucket"];
/** The scan limit. No lab has this many channels. */
const maxChannels = 10_000;
const maxKey = "\u00ff".repeat(37);

/** A stored channel. Amounts are decimal strings. */
interface ChannelRecord {
  readonly point: string;
  readonly peer: string;
  readonly capacitySat: string;
  /** The number of commitment updates so far. */
  readonly updates: number;
  readonly localMsat: string;
  readonly remoteMsat: string;
  readonly htlcs: readonly {
    readonly hash: string;
    readonly amountMsat: string;
    readonly expiry: number;
    readonly isIncoming: boolean;
  }[];
}

/** The channels in a node's database. */
export interface ChannelStore {
  /** Returns the stored update count of each channel, by channel point. */
  read(): Promise<ReadonlyMap<string, number>>;
  /**
   * Stores the current state of channels and removes closed ones. Never overwrites a newer state.
   */
  save(channels: readonly Channel[]): Promise<void>;
  /**
   * Commits a no-op write, to find out whether the database would accept a stale copy of the
   * channel. The ledger simulates the damage.
   */
  touch(channel: Channel): Promise<void>;
}

/** Creates the channel store of a node. */
export function createChannelStore(store: KeyValueStore, identity: string): ChannelStore {
  return {
    async read() {
      const range = { from: "", to: maxKey, limit: maxChannels };
      const stored = await viewBuckets(store, (view) => view.scan(openChannels, range));
      const records = stored.flatMap(
        ({ value }) => readRecord<ChannelRecord>(value, "updates") ?? [],
      );
      return new Map(records.map(({ point, updates }) => [point, updates]));
    },
    async save(channels) {
      const records = channels.map((channel) => [channel, toRecord(channel, identity)] as const);
      await updateBuckets(store, async (tx) => {
        for (const [channel, record] of records) {
          const name = channelKey(channel);
          if (channel.status === "closed" || channel.abandonedAt.has(identity)) {
            tx.delete(openChannels, name);
            continue;
          }
          const stored = readRecord<ChannelRecord>(await tx.get(openChannels, name), "updates");
          if (stored !== undefined && stored.updates > record.updates) continue;
          await tx.put(openChannels, name, writeRecord(record));
        }
      });
    },
    touch: (channel) =>
      updateBuckets(store, async (tx) => tx.delete(openChannels, `${channelKey(channel)}/stale`)),
  };
}

function channelKey({ terms: { point } }: Channel): string {
  return hexKey(point.txid + point.index.toString(16).padStart(8, "0"));
}

function toRecord(channel: Channel, identity: string): ChannelRecord {
  const { localMsat, remoteMsat } = channel.viewOf(identity);
  return {
    point: getChannelPoint(channel),
    peer: channel.peerOf(identity),
    capacitySat: String(channel.terms.capacity),
    updates: channel.updates,
    localMsat: String(localMsat),
    remoteMsat: String(remoteMsat),
    htlcs: channel.htlcs.map(({ hash, amountMsat, expiry, from }) => ({
      hash,
      amountMsat: String(amountMsat),
      expiry,
      isIncoming: from !== identity,
    })),
  };
}
