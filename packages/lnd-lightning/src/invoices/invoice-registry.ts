import type { Clock, Timer } from "@leaderlab/clock";
import { createNotices, KeyedQueue, LndError } from "@leaderlab/lnd-node";
import type { IncomingPayment, PaymentOutcome } from "../htlc/incoming-payment.ts";
import {
  addHtlc,
  cancelHtlcs,
  cancelInvoice,
  findHtlc,
  type HtlcEffect,
  refuseSet,
  settleInvoice,
} from "./htlc-sets.ts";
import {
  atTime,
  endsAtUnixMs,
  type InvoiceHtlc,
  type InvoiceRecord,
  type InvoiceUpdate,
  isPending,
  type NewInvoice,
  settleIndexOf,
} from "./invoice-record.ts";
import type { Change, InvoiceStore, ListFrom } from "./invoice-store.ts";

/** How long a part waits for the rest of its payment. Mirrors: lnd DefaultHtlcHoldDuration. */
const setTimeoutMs = 120_000;

/** Clients are not notified when only HTLCs change. */
interface InvoiceNotice extends InvoiceUpdate {
  readonly kind: "added" | "state" | "htlcs";
}

/** The node's invoices and their subscribers. Mirrors: lnd invoices.InvoiceRegistry. */
export class InvoiceRegistry {
  readonly #store: InvoiceStore;
  readonly #clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly #serverStarted: Promise<void>;
  readonly #notices = createNotices<InvoiceNotice>();
  readonly #queue = new KeyedQueue();
  /** The HTLCs that wait for other parts, or for a hold invoice. */
  readonly #held = new Set<IncomingPayment>();

  /**
   * Until the server has started, notifications about invoices are held back: a change is stored at once, but the call
   * that made it is answered only then.
   */
  constructor(
    store: InvoiceStore,
    clock: Pick<Clock, "unixNow" | "setTimer">,
    serverStarted: Promise<void> = Promise.resolve(),
  ) {
    this.#store = store;
    this.#clock = clock;
    this.#serverStarted = serverStarted;
  }

  /** Rejects with LndError when one with this hash exists. */
  async add(invoice: NewInvoice): Promise<InvoiceRecord> {
    const added = await this.#queue.run(invoice.paymentAddr || invoice.hash, () =>
      this.#store.add(invoice),
    );
    await this.#publish({ kind: "added", invoice: added });
    return added;
  }

  /** Whether there was never an invoice. */
  isEmpty(): Promise<boolean> {
    return this.#store.isEmpty();
  }

  async find(hash: string): Promise<InvoiceRecord | undefined> {
    return this.#now(await this.#store.find(hash));
  }

  async findByAddress(paymentAddr: string): Promise<InvoiceRecord | undefined> {
    return this.#now(await this.#store.findByAddress(paymentAddr));
  }

  async findBySetId(setId: string): Promise<InvoiceRecord | undefined> {
    return this.#now(await this.#store.findBySetId(setId));
  }

  /** The invoice that an HTLC is meant for. Each part of an AMP payment has a hash of its own. */
  findFor({ amp, hash, paymentAddr }: IncomingPayment): Promise<InvoiceRecord | undefined> {
    return amp && paymentAddr !== "" ? this.findByAddress(paymentAddr) : this.find(hash);
  }

  async *list(from: ListFrom): AsyncIterable<InvoiceRecord> {
    for await (const invoice of this.#store.list(from)) {
      yield atTime(invoice, this.#clock.unixNow());
    }
  }

  /** Cancels an invoice that is not settled; has no effect on a canceled one. Rejects with LndError. */
  async cancel(hash: string): Promise<void> {
    const found = await this.#update(hash, (invoice) => {
      if (invoice.state === "SETTLED") throw new LndError("invoiceSettled");
      return isPending(invoice) ? cancelInvoice(invoice, this.#clock.unixNow()) : undefined;
    });
    if (found === undefined) throw new LndError("invoiceNotFound");
  }

  /** Settles a hold invoice that has been paid; has no effect on a settled one. Rejects with LndError. */
  async settle(hash: string, preimage: string): Promise<void> {
    const found = await this.#update(hash, (stored) => {
      const invoice = atTime(stored, this.#clock.unixNow());
      if (invoice.state === "OPEN") throw new LndError("invoiceStillOpen");
      if (invoice.state === "CANCELED") throw new LndError("invoiceCanceled");
      return isPending(invoice)
        ? settleInvoice(invoice, preimage, this.#clock.unixNow())
        : undefined;
    });
    if (found === undefined) throw new LndError("invoiceNotFound");
  }

  /**
   * Accepts an HTLC, or continues with one accepted before. It waits for the other parts of its payment, and for
   * a hold invoice to be settled or canceled. When the signal aborts first, the result does not matter.
   */
  async receive(payment: IncomingPayment, signal: AbortSignal): Promise<PaymentOutcome> {
    const notices = this.#notices.subscribe(signal);
    let timer: Timer | undefined;
    let expiring: Promise<unknown> | undefined;
    this.#held.add(payment);
    try {
      const { changed: taken, refusal = "UNKNOWN_INVOICE" } = await this.#apply(
        payment,
        (invoice, nowMs) => (findHtlc(invoice, payment) ? {} : addHtlc(invoice, payment, nowMs)),
      );
      const htlc = taken && findHtlc(taken, payment);
      if (taken === undefined || htlc === undefined) return { outcome: "refused", detail: refusal };
      if (htlc.state !== "ACCEPTED") return outcomeOf(taken, htlc);
      if (taken.state === "OPEN") {
        const untilMs = Math.min(htlc.acceptUnix * 1000 + setTimeoutMs, endsAtUnixMs(taken));
        const expire = () => {
          expiring = this.#apply(payment, (invoice, nowMs) => expirePart(invoice, payment, nowMs));
          expiring.catch(notices.stop);
        };
        const leftMs = untilMs - this.#clock.unixNow();
        if (leftMs > 0) timer = this.#clock.setTimer(leftMs, expire);
        else expire();
      }
      for await (const { invoice } of notices) {
        const now = invoice.hash === taken.hash ? findHtlc(invoice, payment) : undefined;
        if (now !== undefined && now.state !== "ACCEPTED") return outcomeOf(invoice, now);
      }
      // A time-out that could not be stored rejects, so that the HTLC stays in flight.
      await expiring;
      return { outcome: "refused" };
    } finally {
      timer?.cancel();
      this.#held.delete(payment);
      notices.stop();
    }
  }

  /** Refuses a new HTLC and the earlier ones of its set, for an HtlcModifier. */
  async refuseSet(payment: IncomingPayment): Promise<PaymentOutcome> {
    const { refusal = "UNKNOWN_INVOICE" } = await this.#apply(payment, (invoice, nowMs) =>
      refuseSet(invoice, payment, "EXTERNAL_VALIDATION_FAILED", nowMs),
    );
    return { outcome: "refused", detail: refusal };
  }

  /** Cancels a pending HTLC. A hold invoice that has accepted it is canceled as a whole. */
  async cancelHtlc(payment: IncomingPayment): Promise<void> {
    await this.#apply(payment, (invoice, nowMs) => {
      const htlc = findHtlc(invoice, payment);
      if (htlc?.state !== "ACCEPTED") return {};
      if (invoice.state !== "OPEN") return { changed: cancelInvoice(invoice, nowMs) };
      return { changed: cancelHtlcs(invoice, [htlc], "INVOICE_CANCELED", nowMs) };
    });
  }

  /** Cancels the waiting HTLCs that expire by a height. Mirrors: lnd invoices.InvoiceExpiryWatcher. */
  async cancelHeld(byHeight: number): Promise<void> {
    for (const payment of [...this.#held]) {
      if (payment.htlc.expiryHeight <= byHeight) await this.cancelHtlc(payment);
    }
  }

  /** Applies an effect to the invoice of an HTLC. In the result, `changed` is the invoice as it is stored now. */
  async #apply(
    payment: IncomingPayment,
    effectOn: (invoice: InvoiceRecord, nowMs: number) => HtlcEffect,
  ): Promise<HtlcEffect> {
    const { hash } = (payment.amp && (await this.findFor(payment))) ?? payment;
    let effect: HtlcEffect = {};
    const changed = await this.#update(hash, (stored) => {
      const nowMs = this.#clock.unixNow();
      effect = effectOn(atTime(stored, nowMs), nowMs);
      return effect.changed;
    });
    return { ...effect, changed };
  }

  /** Stores a change and publishes it. */
  async #update(hash: string, change: Change): Promise<InvoiceRecord | undefined> {
    let before: InvoiceRecord | undefined;
    const invoice = await this.#queue.run(hash, () =>
      this.#store.update(hash, (stored) => {
        before = stored;
        return change(stored);
      }),
    );
    if (invoice === undefined) return undefined;
    const setId = Object.keys(invoice.settledSets ?? {}).find((id) => !before?.settledSets?.[id]);
    const kind = setId !== undefined || invoice.state !== before?.state ? "state" : "htlcs";
    // Unchanged too: another node with the same database may have resolved an HTLC that waits here.
    await this.#publish({ kind, invoice, setId });
    return invoice;
  }

  /**
   * Every change of one invoice, beginning with its current state, until it is settled or canceled. Waits for a missing
   * invoice. Mirrors: lnd invoicesrpc SubscribeSingleInvoice.
   */
  async *follow(hash: string, signal: AbortSignal): AsyncIterable<InvoiceRecord> {
    const change = this.#notices.subscribe(signal);
    let expiry: Timer | undefined;
    try {
      let last = await this.find(hash);
      if (last !== undefined) {
        yield last;
        if (!isPending(last)) return;
        expiry = this.#expireInTime(last);
      }
      for await (const { invoice, setId } of change) {
        if (invoice.hash !== hash || (invoice.state === last?.state && setId === undefined))
          continue;
        last = invoice;
        yield invoice;
        if (!isPending(invoice)) return;
        expiry ??= this.#expireInTime(invoice);
      }
    } finally {
      expiry?.cancel();
      change.stop();
    }
  }

  /** Publishes that an invoice has expired. Mirrors: lnd invoices.InvoiceExpiryWatcher. */
  #expireInTime(invoice: InvoiceRecord): Timer {
    const delayMs = endsAtUnixMs(invoice) - this.#clock.unixNow();
    return this.#clock.setTimer(delayMs, async () => {
      const now = await this.find(invoice.hash).catch(() => undefined);
      if (now?.state === "CANCELED") this.#notices.publish({ kind: "state", invoice: now });
    });
  }

  /**
   * Invoices as they are added and settled. An index other than 0 first returns everything after it: added ones, then
   * settled ones.
   */
  async *followAll(after: Indexes, signal: AbortSignal): AsyncIterable<InvoiceUpdate> {
    const change = this.#notices.subscribe(signal);
    let { addIndex, settleIndex } = after;
    try {
      if (addIndex > 0) {
        for await (const invoice of this.list({ offset: addIndex, isReversed: false })) {
          addIndex = invoice.addIndex;
          yield { invoice };
        }
      }
      if (settleIndex > 0) {
        for await (const update of this.#store.listSettled(settleIndex)) {
          settleIndex = settleIndexOf(update);
          yield update;
        }
      }
      yield* onlyNew(change, { addIndex, settleIndex });
    } finally {
      change.stop();
    }
  }

  async #publish(notice: InvoiceNotice): Promise<void> {
    await this.#serverStarted;
    this.#notices.publish(notice);
  }

  #now(invoice: InvoiceRecord | undefined): InvoiceRecord | undefined {
    return invoice && atTime(invoice, this.#clock.unixNow());
  }
}

interface Indexes {
  readonly addIndex: number;
  readonly settleIndex: number;
}

/** The invoices that were added or settled after these indexes. */
async function* onlyNew(
  notices: AsyncIterable<InvoiceNotice>,
  { addIndex, settleIndex }: Indexes,
): AsyncIterable<InvoiceUpdate> {
  for await (const notice of notices) {
    const isNewlyAdded = notice.kind === "added" && notice.invoice.addIndex > addIndex;
    const isNewlySettled = notice.kind === "state" && settleIndexOf(notice) > settleIndex;
    if (isNewlyAdded || isNewlySettled) yield notice;
  }
}

/** Cancels a part whose set is still incomplete. */
function expirePart(invoice: InvoiceRecord, payment: IncomingPayment, nowMs: number): HtlcEffect {
  const htlc = findHtlc(invoice, payment);
  if (htlc?.state !== "ACCEPTED" || invoice.state === "ACCEPTED") return {};
  if (invoice.state === "CANCELED") return { changed: cancelInvoice(invoice, nowMs) };
  return { changed: cancelHtlcs(invoice, [htlc], "MPP_INVOICE_TIMEOUT", nowMs) };
}

/** The reply to the payer of a resolved HTLC. */
function outcomeOf(invoice: InvoiceRecord, htlc: InvoiceHtlc): PaymentOutcome {
  if (htlc.state === "SETTLED")
    return { outcome: "settled", preimage: (htlc.amp ?? invoice).preimage };
  return { outcome: "refused", detail: htlc.refusal ?? "INVOICE_CANCELED" };
}
