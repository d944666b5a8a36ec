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
import type { NewPayment, PaymentAttempt, PaymentRecord } from "../htlc/payment-record.ts";
import type { ListCursor } from "../invoices/invoice-store.ts";
import { keyValuePayments, type PaymentStoreRules } from "../stores/store-rules.ts";
import { changeCount, checkAttempt, liveAttempts } from "./payment-state.ts";
import { type StoredPayment, upgradePayment } from "./stored-payment.ts";

type NewAttempt = Pick<PaymentAttempt, "route" | "hash" | "startUnixMs">;

/** lnd's buckets: payments by hash, and hashes by index. */
const byHash: BucketPath = ["channeldb", "payments-root-bucket"];
const byIndex: BucketPath = ["channeldb", "payments-index-bucket"];
const counters: BucketPath = ["channeldb", "payments-counters"];

const pageSize = 1000;
const lastIndex = Number.MAX_SAFE_INTEGER;

/** The payments in the node's database. Each change is one transaction. */
export interface PaymentStore {
  readonly rules: PaymentStoreRules;
  /**
   * Starts a payment, replacing a failed payment with the same hash. Rejects with an `LndError` if
   * a payment with that hash is in flight or has succeeded.
   */
  begin(payment: NewPayment): Promise<PaymentRecord>;
  find(hash: string): Promise<PaymentRecord | undefined>;
  update(hash: string, change: (payment: PaymentRecord) => PaymentRecord): Promise<PaymentRecord>;
  /**
   * Adds an attempt, unless the payment has changed since `planned` was read. Rejects with an
   * `LndError` if it conflicts.
   */
  attempt(planned: PaymentRecord, attempt: NewAttempt): Promise<PaymentRecord>;
  /**
   * Starts a payment with its first attempt, or adds an MPP part to the payment in flight. Rejects
   * with an `LndError`.
   */
  attemptManually(
    payment: NewPayment,
    attempt: NewAttempt,
    isPart: boolean,
  ): Promise<PaymentRecord>;
  /**
   * Deletes a payment and returns whether it existed. Rejects with an `LndError` if it is in
   * flight.
   */
  delete(hash: string, failedAttemptsOnly: boolean): Promise<boolean>;
  /** Returns when mission control was last reset, in Unix milliseconds, or 0. */
  readResetTime(): Promise<number>;
  writeResetTime(unixMs: number): Promise<void>;
  /** Iterates over payments by index. */
  list(from: ListCursor): AsyncIterable<PaymentRecord>;
}

/** Creates the payment store on top of a database. `blockHeight` is used to upgrade old records. */
export function createPaymentStore(
  store: KeyValueStore,
  blockHeight: () => number,
  rules = keyValuePayments,
): PaymentStore {
  const takeIndex = createIndexCounter(rules.indexBlockSize);
  const update = <T>(hash: string, work: (tx: BucketTx) => Promise<T>) =>
    updateBuckets(store, work).catch((error) => {
      throw error instanceof LndError ? rewordError(error, hash, rules) : error;
    });
  const find = async (tx: Pick<BucketTx, "get">, hash: string) => {
    const stored = readRecord<StoredPayment>(await tx.get(byHash, hexKey(hash)), "index");
    return stored && upgradePayment(stored, blockHeight);
  };
  const write = (
    hash: string,
    change: (tx: BucketTx, before?: PaymentRecord) => Promise<PaymentRecord>,
  ) => update(hash, async (tx) => put(tx, await change(tx, await find(tx, hash))));
  /** Like `write`, for a new payment. A duplicate is refused, but can use up an index. */
  const start: typeof write = async (hash, change) => {
    try {
      return await write(hash, change);
    } catch (error) {
      const reason = error instanceof LndError && error.reason;
      if (rules.duplicateUsesIndex && (reason === "paymentInFlight" || reason === "alreadyPaid"))
        await updateBuckets(store, takeIndex);
      throw error;
    }
  };
  return {
    rules,
    begin: (payment) => start(payment.hash, (tx, before) => begin(tx, takeIndex, payment, before)),
    readResetTime: () =>
      viewBuckets(store, async (view) =>
        Number((await view.get(counters, "reset"))?.toString() ?? 0),
      ),
    writeResetTime: (unixMs) =>
      updateBuckets(store, (tx) => tx.put(counters, "reset", Buffer.from(String(unixMs)))),
    find: (hash) => viewBuckets(store, (view) => find(view, hash)),
    update: (hash, change) => write(hash, async (_tx, before) => change(requirePayment(before))),
    attempt: (planned, attempt) =>
      write(planned.hash, async (tx, before) => {
        const current = requirePayment(before);
        const isUnchanged =
          current.index === planned.index && changeCount(current) === changeCount(planned);
        return isUnchanged ? addAttempt(tx, current, attempt) : current;
      }),
    attemptManually: (payment, attempt, isPart) =>
      start(payment.hash, async (tx, before) => {
        const joinsExisting = isPart && before?.status === "IN_FLIGHT";
        if (joinsExisting && rules.duplicateUsesIndex) await takeIndex(tx);
        const current = joinsExisting ? before : await begin(tx, takeIndex, payment, before);
        return addAttempt(tx, current, attempt);
      }),
    delete: (hash, failedAttemptsOnly) =>
      update(hash, async (tx) => {
        const before = await find(tx, hash);
        if (before === undefined) return false;
        if (before.status === "IN_FLIGHT") throw new LndError("deleteInFlight", hash);
        if (failedAttemptsOnly) await put(tx, { ...before, attempts: liveAttempts(before) });
        else {
          tx.delete(byHash, hexKey(hash));
          tx.delete(byIndex, numberKey(before.index));
        }
        return true;
      }),
    list: (from) => listPayments(store, from, blockHeight),
  };
}

/** Gives an error about a payment the message that this kind of store has for it. */
export function rewordError(error: LndError, hash: string, rules: PaymentStoreRules): LndError {
  return Object.assign(error, { message: rules.describeError(error, hash) });
}

function requirePayment(payment: PaymentRecord | undefined): PaymentRecord {
  if (payment === undefined) throw new LndError("paymentNotInitiated");
  return payment;
}

async function put(tx: BucketTx, payment: PaymentRecord): Promise<PaymentRecord> {
  await tx.put(byHash, hexKey(payment.hash), writeRecord(payment));
  return payment;
}

async function begin(
  tx: BucketTx,
  takeIndex: (tx: BucketTx) => Promise<number>,
  payment: NewPayment,
  before?: PaymentRecord,
): Promise<PaymentRecord> {
  if (before?.status === "IN_FLIGHT") throw new LndError("paymentInFlight");
  if (before?.status === "SUCCEEDED") throw new LndError("alreadyPaid");
  if (before !== undefined) tx.delete(byIndex, numberKey(before.index));
  const index = await takeIndex(tx);
  await tx.put(byIndex, numberKey(index), Buffer.from(payment.hash, "hex"));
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
  // Older leaderlab versions used the payment index as the attempt id, so the counter starts there.
  const id = await nextIndex(tx, "attempt", (last = payment.index - 1) => last + 1);
  const added = { ...attempt, id, status: "IN_FLIGHT", endUnixMs: 0 } as const;
  return { ...payment, attempts: [...payment.attempts, added] };
}

/** Returns the function that takes a process's payment indexes, which start at a new block. */
function createIndexCounter(blockSize: number): (tx: BucketTx) => Promise<number> {
  let blockStart: number | undefined;
  return (tx) =>
    nextIndex(tx, "index", (last = 0) => {
      blockStart ??= Math.ceil(last / blockSize) * blockSize;
      return Math.max(last, blockStart) + 1;
    });
}

async function nextIndex(
  tx: BucketTx,
  series: "index" | "attempt",
  advance: (last: number | undefined) => number,
): Promise<number> {
  const next = advance((await tx.get(counters, series))?.readUInt32BE());
  await tx.put(counters, series, Buffer.from(numberKey(next, 4), "latin1"));
  return next;
}

async function* listPayments(
  store: KeyValueStore,
  { offset, isReversed }: ListCursor,
  blockHeight: () => number,
): AsyncIterable<PaymentRecord> {
  const start = Math.min(offset, lastIndex - 1);
  let from = isReversed ? 0 : start + 1;
  let to = isReversed && offset > 0 ? start : lastIndex;
  for (;;) {
    const range = { from: numberKey(from), to: numberKey(to), limit: pageSize, isReversed };
    const page = await viewBuckets(store, async (view) => {
      const found = await view.scan(byIndex, range);
      return Promise.all(found.map(({ value }) => view.get(byHash, value.toString("latin1"))));
    });
    let last: number | undefined;
    for await (const record of readRecordsAsync<StoredPayment>(page, "index")) {
      last = record.index;
      yield upgradePayment(record, blockHeight);
    }
    if (page.length < pageSize || last === undefined) return;
    if (isReversed) to = last;
    else from = last + 1;
  }
}
