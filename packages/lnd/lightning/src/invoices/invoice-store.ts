import {
  type BucketPath,
  type BucketTx,
  hexKey,
  type KeyValueStore,
  LndError,
  numberKey,
  readRecord,
  readRecordsAsync,
  updateBuckets,
  viewBuckets,
  writeRecord,
} from "@leaderlab/lnd-node";
import { type InvoiceStoreRules, keyValueInvoices } from "../stores/store-rules.ts";
import {
  type InvoiceRecord,
  type InvoiceUpdate,
  listSettledHtlcs,
  listUncollected,
  type NewInvoice,
} from "./invoice-record.ts";

/** lnd's buckets: invoices by number, and indexes by hash, payment address and settle index. */
const invoices: BucketPath = ["channeldb", "invoices"];
const byHash: BucketPath = ["channeldb", "invoices", "paymenthashes"];
const byAddress: BucketPath = ["channeldb", "pay-addr-index"];
const bySettleIndex: BucketPath = ["channeldb", "invoices", "invoice-settle-index"];
const bySetId: BucketPath = ["channeldb", "set-id-index"];
/** The invoices with an uncollected HTLC. lnd has no such index, and scans all invoices instead. */
const released: BucketPath = ["channeldb", "invoices", "released"];
const counters: BucketPath = ["channeldb", "invoices", "counters"];

/** How many invoices are read per page. */
const pageSize = 1000;
/**
 * The upper bound of scans. Its key sorts before the names of nested buckets, so those never take
 * up room in a page.
 */
const maxInvoiceNumber = 2 ** 30;

/** The start and direction of a list. */
export interface ListCursor {
  /** The index after which the list starts. With `isReversed`, 0 starts at the end. */
  readonly offset: number;
  readonly isReversed: boolean;
}

/** The invoices in the node's database. Each change is one transaction. */
export interface InvoiceStore {
  readonly rules: InvoiceStoreRules;
  /**
   * Adds an invoice. Rejects with an `LndError` if its hash or payment address already exists, or if
   * its memo cannot be stored.
   */
  add(invoice: NewInvoice): Promise<InvoiceRecord>;
  /** Returns whether no invoice has ever been added, if this kind of store reports that. */
  isEmpty(): Promise<boolean>;
  find(hash: string): Promise<InvoiceRecord | undefined>;
  findByAddress(paymentAddr: string): Promise<InvoiceRecord | undefined>;
  findBySetId(setId: string): Promise<InvoiceRecord | undefined>;
  /**
   * Replaces an invoice with the result of `change`, unless that is undefined. Assigns the settle
   * index when the invoice becomes SETTLED.
   */
  update(hash: string, change: InvoiceUpdater): Promise<InvoiceRecord | undefined>;
  /** Deletes an invoice that was never settled. Does nothing if it does not exist. */
  delete(hash: string): Promise<void>;
  /** Iterates over invoices by add index. */
  list(from: ListCursor): AsyncIterable<InvoiceRecord>;
  /** Iterates over settled invoices in order of settlement. */
  listSettled(afterSettleIndex: number): AsyncIterable<InvoiceUpdate>;
  /** Returns the invoices with an HTLC that is released, but neither collected nor lost. */
  listReleased(): Promise<readonly InvoiceRecord[]>;
}

/** Computes an invoice's new state. It may be called more than once. */
export type InvoiceUpdater = (invoice: InvoiceRecord) => InvoiceRecord | undefined;

/** Creates the invoice store on top of a database. */
export function createInvoiceStore(store: KeyValueStore, rules = keyValueInvoices): InvoiceStore {
  const findByIndex = (path: BucketPath, name: string) =>
    viewBuckets(store, async (view) => {
      const number = await view.get(path, name);
      if (number === undefined) return undefined;
      return readRecord<InvoiceRecord>(
        await view.get(invoices, number.toString("latin1")),
        "addIndex",
      );
    });
  return {
    rules,
    async add(invoice) {
      rules.checkMemo(invoice.memo, invoice.hash);
      try {
        return await updateBuckets(store, (tx) => addInvoice(tx, invoice));
      } catch (error) {
        if (rules.duplicateUsesIndex && isDuplicateInvoice(error))
          await updateBuckets(store, (tx) => nextIndex(tx, "add"));
        throw error;
      }
    },
    isEmpty: async () =>
      rules.reportsNoInvoices &&
      viewBuckets(store, async (view) => (await view.get(counters, "add")) === undefined),
    find: (hash) => findByIndex(byHash, hexKey(hash)),
    findByAddress: (paymentAddr) => findByIndex(byAddress, hexKey(paymentAddr)),
    findBySetId: (setId) => findByIndex(bySetId, hexKey(setId)),
    update: (hash, change) => updateBuckets(store, (tx) => updateInvoice(tx, hash, change, rules)),
    delete: (hash) => updateBuckets(store, (tx) => deleteInvoice(tx, hash)),
    list: (from) => listInvoices(store, from),
    listSettled: (after) => listSettled(store, after),
    listReleased: () => listReleased(store),
  };
}

/** Returns whether an error says that an invoice's hash or payment address already exists. */
export function isDuplicateInvoice(error: unknown): boolean {
  const reason = error instanceof LndError ? error.reason : undefined;
  return reason === "duplicateInvoice" || reason === "duplicatePaymentAddr";
}

async function addInvoice(tx: BucketTx, invoice: NewInvoice): Promise<InvoiceRecord> {
  // As in lnd, this comes first. Unlike a read, it can fail without shutting the node down.
  await tx.createBucket(invoices);
  if ((await tx.get(byHash, hexKey(invoice.hash))) !== undefined) {
    throw new LndError("duplicateInvoice");
  }
  const hasAddress = invoice.paymentAddr !== "";
  if (hasAddress && (await tx.get(byAddress, hexKey(invoice.paymentAddr))) !== undefined) {
    throw new LndError("duplicatePaymentAddr");
  }
  const record: InvoiceRecord = { ...invoice, addIndex: await nextIndex(tx, "add") };
  const number = numberKey(record.addIndex, 4);
  await tx.put(invoices, number, writeRecord(record));
  await tx.put(byHash, hexKey(record.hash), Buffer.from(number, "latin1"));
  if (hasAddress) {
    await tx.put(byAddress, hexKey(record.paymentAddr), Buffer.from(number, "latin1"));
  }
  return record;
}

async function updateInvoice(
  tx: BucketTx,
  hash: string,
  change: InvoiceUpdater,
  { numbersEachAmpHtlc }: InvoiceStoreRules,
): Promise<InvoiceRecord | undefined> {
  const number = (await tx.get(byHash, hexKey(hash)))?.toString("latin1");
  if (number === undefined) return undefined;
  const before = readRecord<InvoiceRecord>(await tx.get(invoices, number), "addIndex");
  if (before === undefined) return undefined;
  const changed = change(before);
  if (changed === undefined) return before;
  const putIndexEntry = (path: BucketPath, name: string) =>
    tx.put(path, name, Buffer.from(number, "latin1"));
  const takeSettleIndex = async (count = 1) => {
    const index = await nextIndex(tx, "settle", count);
    await putIndexEntry(bySettleIndex, numberKey(index));
    return index;
  };
  const isSettling = changed.state === "SETTLED" && before.state !== "SETTLED";
  let after = isSettling ? { ...changed, settleIndex: await takeSettleIndex() } : changed;
  const newHtlc = changed.htlcs[before.htlcs.length];
  if (newHtlc?.amp !== undefined) {
    const { setId } = newHtlc.amp;
    await putIndexEntry(bySetId, hexKey(setId));
    if (newHtlc.state === "SETTLED") {
      const count = numbersEachAmpHtlc ? listSettledHtlcs(changed, setId).length : 1;
      const index = await takeSettleIndex(count);
      after = { ...after, settledSets: { ...after.settledSets, [setId]: index } };
    }
  }
  const isReleased = listUncollected(after).length > 0;
  if (isReleased !== listUncollected(before).length > 0) {
    if (isReleased) await putIndexEntry(released, number);
    else tx.delete(released, number);
  }
  await tx.put(invoices, number, writeRecord(after));
  return after;
}

async function deleteInvoice(tx: BucketTx, hash: string): Promise<void> {
  const number = (await tx.get(byHash, hexKey(hash)))?.toString("latin1");
  if (number === undefined) return;
  const invoice = readRecord<InvoiceRecord>(await tx.get(invoices, number), "addIndex");
  tx.delete(invoices, number);
  tx.delete(byHash, hexKey(hash));
  if (invoice?.paymentAddr) tx.delete(byAddress, hexKey(invoice.paymentAddr));
  for (const { amp } of invoice?.htlcs ?? []) if (amp) tx.delete(bySetId, hexKey(amp.setId));
}

/** Takes `count` indexes from a counter that starts at 1, and returns the first. */
async function nextIndex(tx: BucketTx, series: "add" | "settle", count = 1): Promise<number> {
  const last = await tx.get(counters, series);
  const next = (last === undefined ? 0 : last.readUInt32BE()) + 1;
  await tx.put(counters, series, Buffer.from(numberKey(next + count - 1, 4), "latin1"));
  return next;
}

async function* listInvoices(
  store: KeyValueStore,
  { offset, isReversed }: ListCursor,
): AsyncIterable<InvoiceRecord> {
  const start = Math.min(offset, maxInvoiceNumber - 1);
  let from = isReversed ? 0 : start + 1;
  let to = isReversed && offset > 0 ? start : maxInvoiceNumber;
  for (;;) {
    const range = { from: numberKey(from, 4), to: numberKey(to, 4), limit: pageSize, isReversed };
    const page = await viewBuckets(store, (view) => view.scan(invoices, range));
    let last: number | undefined;
    for await (const record of readRecordsAsync<InvoiceRecord>(
      page.map(({ value }) => value),
      "addIndex",
    )) {
      last = record.addIndex;
      yield record;
    }
    if (page.length < pageSize || last === undefined) return;
    if (isReversed) to = last;
    else from = last + 1;
  }
}

async function* listSettled(store: KeyValueStore, after: number): AsyncIterable<InvoiceUpdate> {
  for (let from = after + 1; ;) {
    const range = { from: numberKey(from), to: numberKey(maxInvoiceNumber), limit: pageSize };
    const page = await viewBuckets(store, async (view) => {
      const found = await view.scan(bySettleIndex, range);
      return Promise.all(found.map(({ value }) => view.get(invoices, value.toString("latin1"))));
    });
    const first = from;
    for await (const invoice of readRecordsAsync<InvoiceRecord>(page, "addIndex")) {
      // An AMP invoice appears once per set, and its sets are stored in order of settlement.
      const set = Object.entries(invoice.settledSets ?? {}).find(([, index]) => index >= from);
      from = (set?.[1] ?? invoice.settleIndex) + 1;
      yield { invoice, setId: set?.[0] };
    }
    if (page.length < pageSize || from === first) return;
  }
}

async function listReleased(store: KeyValueStore): Promise<readonly InvoiceRecord[]> {
  const range = {
    from: numberKey(0, 4),
    to: numberKey(maxInvoiceNumber, 4),
    limit: maxInvoiceNumber,
  };
  const records = await viewBuckets(store, async (view) => {
    const found = await view.scan(released, range);
    return Promise.all(found.map(({ value }) => view.get(invoices, value.toString("latin1"))));
  });
  return records.flatMap((bytes) => readRecord<InvoiceRecord>(bytes, "addIndex") ?? []);
}
