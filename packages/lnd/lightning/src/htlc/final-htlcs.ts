import type { HtlcNotice } from "@leaderlab/ledger";
import {
  type BucketPath,
  hexKey,
  type KeyValueStore,
  type Log,
  updateBuckets,
  viewBuckets,
} from "@leaderlab/lnd-node";

/** lnd's bucket of resolved incoming HTLCs, keyed here by channel ID and HTLC index. */
const bucket: BucketPath = ["channeldb", "final-htlcs"];
/** The bits of a stored resolution. Mirrors: lnd channeldb FinalHtlcByte. */
const settledBit = 1;
const offchainBit = 2;

/** How an incoming HTLC ended. */
export interface FinalHtlc {
  readonly settled: boolean;
  readonly offchain: boolean;
}

/** Stores the resolutions of incoming HTLCs, for `--store-final-htlc-resolutions`. */
export class FinalHtlcs {
  readonly #store: KeyValueStore;
  readonly #log: Log;
  /** The resolutions that are not in the database yet, by key. */
  readonly #unsaved = new Map<string, number>();

  constructor(store: KeyValueStore, log: Log) {
    this.#store = store;
    this.#log = log;
  }

  /** Stores the resolution in a final event, in the background. Other events are ignored. */
  record({ incomingChannel, incomingIndex, change }: HtlcNotice): void {
    if (change.kind !== "final") return;
    const key = toKey(incomingChannel, incomingIndex);
    const bits = (change.isSettled ? settledBit : 0) | (change.isOnChain ? 0 : offchainBit);
    this.#unsaved.set(key, bits);
    void updateBuckets(this.#store, (tx) => tx.put(bucket, key, Buffer.of(bits)))
      .catch((error) => this.#log("ERR", "HSWC", `Unable to store final htlc outcome: ${error}`))
      .finally(() => this.#unsaved.delete(key));
  }

  /** Resolves with undefined if the HTLC is unknown or still pending. */
  async find(channelId: string, index: string): Promise<FinalHtlc | undefined> {
    const key = toKey(channelId, index);
    const bits =
      this.#unsaved.get(key) ??
      (await viewBuckets(this.#store, (view) => view.get(bucket, key)))?.[0];
    if (bits === undefined) return undefined;
    return { settled: (bits & settledBit) !== 0, offchain: (bits & offchainBit) !== 0 };
  }
}

function toKey(channelId: string, index: string | number): string {
  const toHex = (value: string | number) => BigInt(value).toString(16).padStart(16, "0");
  return hexKey(toHex(channelId) + toHex(index));
}
