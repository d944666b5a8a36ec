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
import type { NewPayment, PaymentAttempt, PaymentRecord } from "../htlc/payment-record.ts";
import type { ListFrom } from "../invoices/invoice-store.ts";
import { checkAttempt, liveAttempts, progressOf } from "./payment-state.ts";
import { type StoredPayment, upgradePayment } from "./stored-payment.ts";

type NewAttempt = Pick<PaymentAttempt, "route" | "hash" | "startUnixMs">;

/** lnd's buckets: payments by hash, and hashes by index. */
const byHash: BucketPath = ["channeldb", "payments-root-bucket"];
const byIndex: BucketPath = ["channeldb", "payments-index-bucket"];
const counters: BucketPath = ["channeldb", "payments-counters"];

const pageSize = 1000;
const lastIndex = Number.MAX_SAFE_INTEGER;

/** The payments in the node's database: each change is one transaction. */
export interface PaymentStore {
  /** Starts a payment, replacing a failed one. Rejects with LndError when one is in flight or has succeeded. */
  begin(payment: NewPayment): Promise<PaymentRecord>;
  find(hash: string): Promise<PaymentRecord | undefined>;
  update(hash: string, change: (payment: PaymentRecord) => PaymentRecord): Promise<PaymentRecord>;
  /** Adds an attempt, unless the payment has changed since it was planned. Rejects with LndError when it does not fit. */
  attempt(planned: PaymentRecord, attempt: NewAttempt): Promise<PaymentRecord>;
  /** Begins a payment with its first attempt; a part joins the payment in flight. Rejects with LndError. */
  attemptManually(
    payment: NewPayment,
    attempt: NewAttempt,
    isPart: boolean,
  ): Promise<PaymentRecord>;
  /** Whether it existed. Rejects with LndError when it is in flight. */
  delete(hash: string, isFailedAttemptsOnly: boolean): Promise<boolean>;
  /** By index, page by page. */
  list(from: ListFrom): AsyncIterable<PaymentRecord>;
}

/** The payments in a database. The height completes records of earlier releases. */
export function createPaymentStore(store: KeyValueStore, blockHeight: () => number): PaymentStore {
  const find = async (tx: Pick<BucketTx, "get">, hash: string) => {
    const stored = readRecord<StoredPayment>(await tx.get(byHash, hexName(hash)));
    return stored && upgradePayment(stored, blockHeight);
  };
  const write = (
    hash: string,
    change: (tx: BucketTx, before?: PaymentRecord) => Promise<PaymentRecord>,
  ) => updateBuckets(store, async (tx) => put(tx, await change(tx, await find(tx, hash))));
  return {
    begin: (payment) => write(payment.hash, (tx, before) => begin(tx, payment, before)),
    find: (hash) => viewBuckets(store, (view) => find(view, hash)),
    update: (hash, change) => write(hash, async (_tx, before) => change(existing(before))),
    attempt: (planned, attempt) =>
      write(planned.hash, async (tx, before) => {
        const now = existing(before);
        const isSame = now.index === planned.index && progressOf(now) === progressOf(planned);
        return isSame ? addAttempt(tx, now, attempt) : now;
      }),
    attemptManually: (payment, attempt, isPart) =>
      write(payment.hash, async (tx, before) => {
        const joins = isPart && before?.status === "IN_FLIGHT";
        return addAttempt(tx, joins ? before : await begin(tx, payment, before), attempt);
      }),
    delete: (hash, isFailedAttemptsOnly) =>
      updateBuckets(store, async (tx) => {
        const before = await find(tx, hash);
        if (before === undefined) return false;
        if (before.status === "IN_FLIGHT") throw new LndError("deleteInFlight", hash);
        if (isFailedAttemptsOnly) await put(tx, { ...before, attempts: liveAttempts(before) });
        else {
          tx.delete(byHash, hexName(hash));
          tx.delete(byIndex, numberName(before.index));
        }
        return true;
      }),
    list: (from) => listPayments(store, from, blockHeight),
  };
}

function existing(payment: PaymentRecord | undefined): PaymentRecord {
  if (payment === undefined) throw new LndError("paymentNotInitiated");
  return payment;
}

async function put(tx: BucketTx, payment: PaymentRecord): Promise<PaymentRecord> {
  await tx.put(byHash, hexName(payment.hash), writeRecord(payment));
  return payment;
}

async function begin(
  tx: BucketTx,
  payment: NewPayment,
  before?: PaymentRecord,
): Promise<PaymentRecord> {
  if (before?.status === "IN_FLIGHT") throw new LndError("paymentInFlight");
  if (before?.status === "SUCCEEDED") throw new LndError("alreadyPaid");
  if (before !== undefined) tx.delete(byIndex, numberName(before.index));
  const index = await nextOf(tx, "index", 1);
  await tx.put(byIndex, numberName(index), Buffer.from(payment.hash, "hex"));
  return {
    ...payment,
    index,
    status: "IN_FLIGHT",
    failureReason: "FAILURE_REASON_NONE",
    preimage: "",
    attempts: [],
  };
}

async function addAttempt(
  tx: BucketTx,
  payment: PaymentRecord,
  attempt: NewAttempt,
): Promise<PaymentRecord> {
  checkAttempt(payment, attempt.route);
  // Earlier releases numbered attempts as their payments.
  const id = await nextOf(tx, "attempt", payment.index);
  const added = { ...attempt, id, status: "IN_FLIGHT", endUnixMs: 0 } as const;
  return { ...payment, attempts: [...payment.attempts, added] };
}

async function nextOf(tx: BucketTx, series: "index" | "attempt", first: number): Promise<number> {
  const next = ((await tx.get(counters, series))?.readUInt32BE() ?? first - 1) + 1;
  await tx.put(counters, series, Buffer.from(numberName(next, 4), "latin1"));
  return next;
}

async function* listPayments(
  store: KeyValueStore,
  { offset, isReversed }: ListFrom,
  blockHeight: () => number,
): AsyncIterable<PaymentRecord> {
  let from = isReversed ? 0 : offset + 1;
  let to = isReversed && offset > 0 ? offset : lastIndex;
  for (;;) {
    const range = { from: numberName(from), to: numberName(to), limit: pageSize, isReversed };
    const page = await viewBuckets(store, async (view) => {
      const found = await view.scan(byIndex, range);
      return Promise.all(found.map(({ value }) => view.get(byHash, value.toString("latin1"))));
    });
    let last: number | undefined;
    for await (const record of readInTurns<StoredPayment>(page)) {
      last = record.index;
      yield upgradePayment(record, blockHeight);
    }
    if (page.length < pageSize || last === undefined) return;
    if (isReversed) to = last;
    else from = last + 1;
  }
}
