import type { Channel } from "@leaderlab/ledger";
import {
  type BucketPath,
  hexName,
  type KeyValueStore,
  readRecord,
  updateBuckets,
  viewBuckets,
  writeRecord,
} from "@leaderlab/lnd-node";
import { pointOf } from "./describe-channel.ts";

/** lnd's bucket of open channels; here by their points. */
const openChannels: BucketPath = ["channeldb", "open-chan-bucket"];
/** More than a lab can have. */
const mostChannels = 10_000;
const lastName = "\u00ff".repeat(37);

/** A channel as it is stored: amounts in thousandths of a satoshi, as text. */
interface ChannelRecord {
  readonly point: string;
  readonly peer: string;
  readonly capacitySat: string;
  /** How many times the channel has changed. */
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
  /** How many times each channel had changed when it was stored last, by its point. */
  read(): Promise<ReadonlyMap<string, number>>;
  /** Stores the present state of channels, and removes closed ones. A newer state that is there stays. */
  save(channels: readonly Channel[]): Promise<void>;
}

/** The channels of a node in its database. */
export function createChannelStore(store: KeyValueStore, identity: string): ChannelStore {
  return {
    async read() {
      const range = { from: "", to: lastName, limit: mostChannels };
      const stored = await viewBuckets(store, (view) => view.scan(openChannels, range));
      const records = stored.flatMap(({ value }) => readRecord<ChannelRecord>(value) ?? []);
      return new Map(records.map(({ point, updates }) => [point, updates]));
    },
    async save(channels) {
      const records = channels.map((channel) => [channel, describe(channel, identity)] as const);
      await updateBuckets(store, async (tx) => {
        for (const [channel, record] of records) {
          const name = nameOf(channel);
          if (channel.status === "closed" || channel.abandonedAt.has(identity)) {
            tx.delete(openChannels, name);
            continue;
          }
          const stored = readRecord<ChannelRecord>(await tx.get(openChannels, name));
          if (stored !== undefined && stored.updates > record.updates) continue;
          await tx.put(openChannels, name, writeRecord(record));
        }
      });
    },
  };
}

function nameOf({ terms: { point } }: Channel): string {
  return hexName(point.txid + point.index.toString(16).padStart(8, "0"));
}

function describe(channel: Channel, identity: string): ChannelRecord {
  const { localMsat, remoteMsat } = channel.viewOf(identity);
  return {
    point: pointOf(channel),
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
