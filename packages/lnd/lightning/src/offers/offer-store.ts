import {
  type BucketPath,
  type BucketTx,
  hexKey,
  type KeyValueStore,
  LndError,
  numberKey,
  readRecord,
  updateBuckets,
  viewBuckets,
  writeRecord,
} from "@leaderlab/lnd-node";

/** The offers by index, and their indexes by hash. */
const offers: BucketPath = ["channeldb", "offers"];
const byHash: BucketPath = ["channeldb", "offer-hash-index"];
const counters: BucketPath = ["channeldb", "offer-counters"];

/** A stored offer. */
export interface OfferRecord {
  /** Counts from 1 in order of creation. */
  readonly index: number;
  readonly hash: string;
  readonly text: string;
  readonly createdUnix: number;
  readonly isDisabled: boolean;
}

/** The offers in a node's database. Each change is one transaction. */
export class OfferStore {
  readonly #store: KeyValueStore;

  constructor(store: KeyValueStore) {
    this.#store = store;
  }

  /** Adds an offer. Rejects with an `LndError` if it exists, which in Postgres uses up an index. */
  async add(offer: Omit<OfferRecord, "index" | "isDisabled">): Promise<void> {
    const isNew = await updateBuckets(this.#store, async (tx) => {
      const index = Number((await tx.get(counters, "last"))?.toString() ?? 0) + 1;
      await tx.put(counters, "last", Buffer.from(String(index)));
      if ((await tx.get(byHash, hexKey(offer.hash))) !== undefined) return false;
      await tx.put(offers, numberKey(index), writeRecord({ ...offer, index, isDisabled: false }));
      await tx.put(byHash, hexKey(offer.hash), Buffer.from(numberKey(index), "latin1"));
      return true;
    });
    if (!isNew) throw new LndError("offerExists");
  }

  find(hash: string): Promise<OfferRecord | undefined> {
    return viewBuckets(this.#store, (view) => readByHash(view, hash));
  }

  /** Lists up to `limit` offers with a higher index than `after`. */
  async list(after: number, limit: number): Promise<OfferRecord[]> {
    const range = { from: numberKey(after + 1), to: numberKey(Number.MAX_SAFE_INTEGER), limit };
    const page = await viewBuckets(this.#store, (view) => view.scan(offers, range));
    return page.flatMap(({ value }) => readRecord<OfferRecord>(value, "index") ?? []);
  }

  /** Rejects with an `LndError` if there is no such offer. */
  setDisabled(hash: string, isDisabled: boolean): Promise<void> {
    return updateBuckets(this.#store, async (tx) => {
      const offer = await readByHash(tx, hash);
      if (offer === undefined) throw new LndError("offerNotFound");
      await tx.put(offers, numberKey(offer.index), writeRecord({ ...offer, isDisabled }));
    });
  }
}

async function readByHash(view: Pick<BucketTx, "get">, hash: string) {
  const key = await view.get(byHash, hexKey(hash));
  return key && readRecord<OfferRecord>(await view.get(offers, key.toString("latin1")), "index");
}
