import {
  type BucketPath,
  type BucketTx,
  hexName,
  type KeyValueStore,
  LndError,
  numberName,
  readInTurns,
  readRecord,
  updateBuckets,
  viewBuckets,
  writeRecord,
} from "@leaderlab/lnd-node";
import type { InvoiceRecord, InvoiceUpdate, NewInvoice } from "./invoice-record.ts";

/** lnd's buckets: invoices by number, and indexes by hash, payment address and settle index. */
const invoices: BucketPath = ["channeldb", "invoices"];
const byHash: BucketPath = ["channeldb", "invoices", "paymenthashes"];
const byAddress: BucketPath = ["channeldb", "pay-addr-index"];
const bySettleIndex: BucketPath = ["channeldb", "invoices", "invoice-settle-index"];
const bySetId: BucketPath = ["channeldb", "set-id-index"];
const counters: BucketPath = ["channeldb", "invoices", "counters"];

/** How many invoices are read at once. */
const pageSize = 1000;
/** Sorts before the names of the nested buckets, which would otherwise take places in a page. */
const lastNumber = 2 ** 30;

/** The start and direction of a list. */
export interface ListFrom {
  /** The index after which it begins; 0 with `isReversed`: at the end. */
  readonly offset: number;
  readonly isReversed: boolean;
}

/** The invoices in the node's database: each change is one transaction. */
export interface InvoiceStore {
  /** Rejects with LndError when an invoice with this hash or payment address exists. */
  add(invoice: NewInvoice): Promise<InvoiceRecord>;
  /** Whether there was never an invoice. */
  isEmpty(): Promise<boolean>;
  find(hash: string): Promise<InvoiceRecord | undefined>;
  findByAddress(paymentAddr: string): Promise<InvoiceRecord | undefined>;
  findBySetId(setId: string): Promise<InvoiceRecord | undefined>;
  /**
   * Replaces an invoice by the result of `change`; undefined leaves it unchanged. A change to SETTLED assigns the
   * settle index.
   */
  update(hash: string, change: Change): Promise<InvoiceRecord | undefined>;
  /** By add index, page by page. */
  list(from: ListFrom): AsyncIterable<InvoiceRecord>;
  /** The settled ones, in the order in which they were settled. */
  listSettled(afterSettleIndex: number): AsyncIterable<InvoiceUpdate>;
}

/** Computes the new state of an invoice; it may run more than once. */
export type Change = (invoice: InvoiceRecord) => InvoiceRecord | undefined;

/** The invoices in a database. */
export function createInvoiceStore(store: KeyValueStore): InvoiceStore {
  const numberAt = (path: BucketPath, name: string) =>
    viewBuckets(store, async (view) => {
      const number = await view.get(path, name);
      if (number === undefined) return undefined;
      return readRecord<InvoiceRecord>(await view.get(invoices, number.toString("latin1")));
    });
  return {
    add: (invoice) => updateBuckets(store, (tx) => addInvoice(tx, invoice)),
    isEmpty: () =>
      viewBuckets(store, async (view) => (await view.get(counters, "add")) === undefined),
    find: (hash) => numberAt(byHash, hexName(hash)),
    findByAddress: (paymentAddr) => numberAt(byAddress, hexName(paymentAddr)),
    findBySetId: (setId) => numberAt(bySetId, hexName(setId)),
    update: (hash, change) => updateBuckets(store, (tx) => updateInvoice(tx, hash, change)),
    list: (from) => listInvoices(store, from),
    listSettled: (after) => listSettled(store, after),
  };
}

async function addInvoice(tx: BucketTx, invoice: NewInvoice): Promise<InvoiceRecord> {
  if ((await tx.get(byHash, hexName(invoice.hash))) !== undefined) {
    throw new LndError("duplicateInvoice");
  }
  const hasAddress = invoice.paymentAddr !== "";
  if (hasAddress && (await tx.get(byAddress, hexName(invoice.paymentAddr))) !== undefined) {
    throw new LndError("duplicatePaymentAddr");
  }
  const record: InvoiceRecord = { ...invoice, addIndex: await nextOf(tx, "add") };
  const number = numberName(record.addIndex, 4);
  await tx.put(invoices, number, writeRecord(record));
  await tx.put(byHash, hexName(record.hash), Buffer.from(number, "latin1"));
  if (hasAddress) {
    await tx.put(byAddress, hexName(record.paymentAddr), Buffer.from(number, "latin1"));
  }
  return record;
}

async function updateInvoice(
  tx: BucketTx,
  hash: string,
  change: Change,
): Promise<InvoiceRecord | undefined> {
  const number = (await tx.get(byHash, hexName(hash)))?.toString("latin1");
  if (number === undefined) return undefined;
  const before = readRecord<InvoiceRecord>(await tx.get(invoices, number));
  if (before === undefined) return undefined;
  const changed = change(before);
  if (changed === undefined) return before;
  const link = (path: BucketPath, name: string) =>
    tx.put(path, name, Buffer.from(number, "latin1"));
  const takeSettleIndex = async () => {
    const index = await nextOf(tx, "settle");
    await link(bySettleIndex, numberName(index));
    return index;
  };
  const isSettling = changed.state === "SETTLED" && before.state !== "SETTLED";
  let after = isSettling ? { ...changed, settleIndex: await takeSettleIndex() } : changed;
  const added = changed.htlcs[before.htlcs.length];
  if (added?.amp !== undefined) {
    const { setId } = added.amp;
    await link(bySetId, hexName(setId));
    if (added.state === "SETTLED") {
      after = { ...after, settledSets: { ...after.settledSets, [setId]: await takeSettleIndex() } };
    }
  }
  await tx.put(invoices, number, writeRecord(after));
  return after;
}

/** The next number of a series that starts at 1. */
async function nextOf(tx: BucketTx, series: "add" | "settle"): Promise<number> {
  const last = await tx.get(counters, series);
  const next = (last === undefined ? 0 : last.readUInt32BE()) + 1;
  await tx.put(counters, series, Buffer.from(numberName(next, 4), "latin1"));
  return next;
}

async function* listInvoices(
  store: KeyValueStore,
  { offset, isReversed }: ListFrom,
): AsyncIterable<InvoiceRecord> {
  const start = Math.min(offset, lastNumber - 1);
  let from = isReversed ? 0 : start + 1;
  let to = isReversed && offset > 0 ? start : lastNumber;
  for (;;) {
    const range = { from: numberName(from, 4), to: numberName(to, 4), limit: pageSize, isReversed };
    const page = await viewBuckets(store, (view) => view.scan(invoices, range));
    let last: number | undefined;
    for await (const record of readInTurns<InvoiceRecord>(page.map(({ value }) => value))) {
      last = record.addIndex;
      yield record;
    }
    if (page.length < pageSize || last === undefined) return;
    if (isReversed) to = last;
    else from = last + 1;
  }
}

async function* listSettled(store: KeyValueStore, after: number): AsyncIterable<InvoiceUpdate> {
  for (let from = after + 1; ; ) {
    const range = { from: numberName(from), to: numberName(lastNumber), limit: pageSize };
    const page = await viewBuckets(store, async (view) => {
      const found = await view.scan(bySettleIndex, range);
      return Promise.all(found.map(({ value }) => view.get(invoices, value.toString("latin1"))));
    });
    const first = from;
    for await (const invoice of readInTurns<InvoiceRecord>(page)) {
      // An AMP invoice comes once for each of its sets, which are stored in the order of settling.
      const set = Object.entries(invoice.settledSets ?? {}).find(([, index]) => index >= from);
      from = (set?.[1] ?? invoice.settleIndex) + 1;
      yield { invoice, setId: set?.[0] };
    }
    if (page.length < pageSize || from === first) return;
  }
}
