import type { Clock, Timer } from "@leaderlab/clock";
import { createBroadcast, KeyedQueue, LndError } from "@leaderlab/lnd-node";
import type { IncomingPayment, PaymentOutcome } from "../htlc/incoming-payment.ts";
import { htlcStates, invoiceStates, isReleased } from "../states/invoice-states.ts";
import type { InvoiceStoreRules } from "../stores/store-rules.ts";
import { type InvoiceFormat, rejectUnknownState } from "./describe-invoice.ts";
import { followInvoice } from "./follow-invoice.ts";
import {
  addHtlc,
  cancelHtlcs,
  cancelInvoice,
  expirePart,
  finalizeHtlcs,
  findHtlc,
  type HtlcEffect,
  isHeld,
  refuseSet,
  releaseInvoice,
} from "./htlc-sets.ts";
import {
  applyExpiry,
  expiresAtUnixMs,
  getSettleIndex,
  type HtlcId,
  type InvoiceEvent,
  type InvoiceHtlc,
  type InvoiceRecord,
  type InvoiceUpdate,
  isPending,
  isSameHtlc,
  listUncollected,
  type NewInvoice,
} from "./invoice-record.ts";
import { type Indexes, notifyAfter, replayAdded, replaySettled } from "./invoice-replay.ts";
import type { InvoiceStore, InvoiceUpdater, ListCursor } from "./invoice-store.ts";

/** How long an HTLC waits for the rest of its set. Mirrors: lnd DefaultHtlcHoldDuration. */
const htlcHoldMs = 120_000;

/** The metadata key with which leaderlab asks CancelInvoice to expire the invoice instead. */
export const expireCallKey = "leaderlab-expire";

/** The options of an `InvoiceRegistry`. */
export interface RegistryOptions {
  /** Returns the height up to which held HTLCs are too close to their expiry. */
  readonly holdCutoff?: () => number;
  /** Called with an invoice after each update, before subscribers and pending HTLCs are notified. */
  readonly onUpdate?: (invoice: InvoiceRecord, isNewState: boolean) => void;
  /** With `unknown`, the default, an HTLC counts as collected as soon as it is released. */
  readonly newStates?: InvoiceFormat["newStates"];
}

/** The node's invoices and their subscribers. Mirrors: lnd invoices.InvoiceRegistry. */
export class InvoiceRegistry {
  readonly #store: InvoiceStore;
  readonly #clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly #serverStarted: Promise<void>;
  readonly #options: RegistryOptions;
  readonly #newStates: InvoiceFormat["newStates"];
  readonly #events = createBroadcast<InvoiceEvent>();
  readonly #queue = new KeyedQueue();
  /** HTLCs that are waiting for the rest of their set, or for a hold invoice to be resolved. */
  readonly #heldHtlcs = new Set<IncomingPayment>();
  #streamCount = 0;

  /**
   * Notifications wait until `serverStarted` resolves. A change made before then is stored
   * immediately, but its call does not return until the server has started.
   */
  constructor(
    store: InvoiceStore,
    clock: Pick<Clock, "unixNow" | "setTimer">,
    serverStarted: Promise<void> = Promise.resolve(),
    options: RegistryOptions = {},
  ) {
    this.#options = options;
    this.#newStates = options.newStates ?? "unknown";
    this.#store = store;
    this.#clock = clock;
    this.#serverStarted = serverStarted;
  }

  get rules(): InvoiceStoreRules {
    return this.#store.rules;
  }

  /** Whether a client has a stream open. */
  get hasSubscribers(): boolean {
    return this.#streamCount > 0;
  }

  /** Whether an HTLC is waiting in `receive`, which will pass its outcome on. */
  isReceiving(htlc: HtlcId): boolean {
    return this.#heldHtlcs.values().some((payment) => isSameHtlc(payment.htlc, htlc));
  }

  /** Adds an invoice. Rejects with an `LndError` if its hash already exists. */
  async add(invoice: NewInvoice): Promise<InvoiceRecord> {
    const added = await this.#queue.run(invoice.paymentAddr || invoice.hash, () =>
      this.#store.add(invoice),
    );
    await this.#publish({ kind: "added", invoice: added });
    return added;
  }

  /** Returns whether no invoice has ever been added, if the store reports that. */
  isEmpty(): Promise<boolean> {
    return this.#store.isEmpty();
  }

  async find(hash: string): Promise<InvoiceRecord | undefined> {
    return this.#saveExpiry(await this.#store.find(hash));
  }

  async findByAddress(paymentAddr: string): Promise<InvoiceRecord | undefined> {
    return this.#saveExpiry(await this.#store.findByAddress(paymentAddr));
  }

  async findBySetId(setId: string): Promise<InvoiceRecord | undefined> {
    return this.#saveExpiry(await this.#store.findBySetId(setId));
  }

  /**
   * Finds the invoice that an HTLC pays. AMP HTLCs are matched by payment address, because each has
   * its own hash.
   */
  findFor({ amp, hash, paymentAddr }: IncomingPayment): Promise<InvoiceRecord | undefined> {
    return amp && paymentAddr !== "" ? this.findByAddress(paymentAddr) : this.find(hash);
  }

  async *list(from: ListCursor): AsyncIterable<InvoiceRecord> {
    for await (const invoice of this.#store.list(from)) {
      yield (await this.#saveExpiry(invoice)) ?? invoice;
    }
  }

  /**
   * Cancels an invoice, unless it is already canceled. Rejects with an `LndError` if the invoice is
   * released, settled or missing.
   */
  async cancel(hash: string): Promise<void> {
    const found = await this.#update(hash, (invoice) => {
      rejectUnknownState(invoice, this.#newStates, "cancel");
      if (invoiceStates[invoice.state].isReleased) throw new LndError("invoiceSettled");
      if (invoice.settledSets !== undefined) throw new LndError("htlcSettled");
      return isPending(invoice) ? cancelInvoice(invoice, this.#clock.unixNow()) : undefined;
    });
    if (found === undefined) throw new LndError("invoiceNotFound");
  }

  /** Makes an open invoice expire now, by shortening its expiry. */
  async expire(hash: string): Promise<void> {
    await this.#update(hash, (invoice) => {
      const nowMs = this.#clock.unixNow();
      if (applyExpiry(invoice, nowMs).state !== "OPEN") return undefined;
      // An expiry is at least one second, so a new invoice is backdated.
      const createdUnixMs = Math.min(invoice.createdUnixMs, nowMs - 1000);
      const expirySeconds = Math.floor((nowMs - createdUnixMs) / 1000);
      return { ...cancelInvoice(invoice, nowMs), createdUnixMs, expirySeconds };
    });
  }

  /** Deletes a canceled invoice. Rejects with an `LndError` if it is missing, not canceled or was released. */
  async deleteCanceled(hash: string): Promise<void> {
    const invoice = await this.find(hash);
    if (invoice === undefined)
      throw new LndError((await this.isEmpty()) ? "noInvoices" : "invoiceNotFound");
    if (invoice.state !== "CANCELED") throw new LndError("invoiceNotCanceled");
    if (isReleased(invoice)) throw new LndError("deleteAfterRelease");
    await this.#queue.run(hash, () => this.#store.delete(hash));
  }

  /**
   * Releases an accepted hold invoice, unless that has been done. Rejects with an `LndError` if
   * the invoice is open, canceled or missing.
   */
  async settle(hash: string, preimage: string): Promise<void> {
    const found = await this.#update(hash, (stored) => {
      const invoice = this.#withExpiry(stored) ?? stored;
      if (invoice.state === "OPEN") throw new LndError("invoiceStillOpen");
      if (invoice.state === "CANCELED") throw new LndError("invoiceCanceled");
      rejectUnknownState(invoice, this.#newStates, "settle");
      return isReleased(invoice) ? undefined : releaseInvoice(invoice, preimage);
    });
    if (found === undefined) throw new LndError("invoiceNotFound");
  }

  /** Records that a released HTLC was collected or lost. Resolves with undefined if the invoice is gone. */
  finalize(hash: string, htlc: HtlcId, isCollected: boolean): Promise<InvoiceRecord | undefined> {
    return this.#update(hash, (invoice) => {
      const ended = listUncollected(invoice).filter((each) => isSameHtlc(each, htlc));
      if (ended.length === 0) return undefined;
      return finalizeHtlcs(invoice, ended, isCollected, this.#clock.unixNow());
    });
  }

  /**
   * Accepts an HTLC, or resumes an HTLC that was accepted earlier. Waits for the rest of its set,
   * and for a hold invoice to be settled or canceled. Ignore the result if the signal has aborted.
   */
  async receive(payment: IncomingPayment, signal: AbortSignal): Promise<PaymentOutcome> {
    const events = this.#events.subscribe(signal);
    let timer: Timer | undefined;
    let expiryWrite: Promise<unknown> | undefined;
    this.#heldHtlcs.add(payment);
    try {
      const { changed: accepted, refusal = "UNKNOWN_INVOICE" } = await this.#apply(
        payment,
        (invoice, nowMs) => (findHtlc(invoice, payment) ? {} : addHtlc(invoice, payment, nowMs)),
      );
      const htlc = accepted && findHtlc(accepted, payment);
      if (accepted === undefined || htlc === undefined)
        return { outcome: "refused", detail: refusal };
      if (!htlcStates[htlc.state].isHeld) return toOutcome(accepted, htlc);
      if (accepted.state === "OPEN") {
        const untilMs = Math.min(htlc.acceptUnix * 1000 + htlcHoldMs, expiresAtUnixMs(accepted));
        const expire = () => {
          expiryWrite = this.#apply(payment, (invoice, nowMs) =>
            expirePart(invoice, payment, nowMs),
          );
          expiryWrite.catch(events.stop);
        };
        const remainingMs = untilMs - this.#clock.unixNow();
        if (remainingMs > 0) timer = this.#clock.setTimer(remainingMs, expire);
        else expire();
      }
      for await (const { invoice } of events) {
        const current = invoice.hash === accepted.hash ? findHtlc(invoice, payment) : undefined;
        if (current !== undefined && !htlcStates[current.state].isHeld)
          return toOutcome(invoice, current);
      }
      // If the timeout could not be stored, this rejects, and the HTLC stays in flight.
      await expiryWrite;
      return { outcome: "refused" };
    } finally {
      timer?.cancel();
      this.#heldHtlcs.delete(payment);
      events.stop();
    }
  }

  /** Rejects a new HTLC and cancels the rest of its set, on behalf of an HtlcModifier. */
  async refuseSet(payment: IncomingPayment): Promise<PaymentOutcome> {
    const { refusal = "UNKNOWN_INVOICE" } = await this.#apply(payment, (invoice, nowMs) =>
      refuseSet(invoice, payment, "EXTERNAL_VALIDATION_FAILED", nowMs),
    );
    return { outcome: "refused", detail: refusal };
  }

  /** Cancels a pending HTLC. If a hold invoice has accepted it, the whole invoice is canceled. */
  async cancelHtlc(payment: IncomingPayment): Promise<void> {
    await this.#apply(payment, (invoice, nowMs) => {
      const htlc = findHtlc(invoice, payment);
      if (!isHeld(htlc)) return {};
      if (invoice.state !== "OPEN") return { changed: cancelInvoice(invoice, nowMs) };
      return { changed: cancelHtlcs(invoice, [htlc], "INVOICE_CANCELED", nowMs) };
    });
  }

  /**
   * Cancels held HTLCs that expire at or before a height. Mirrors: lnd
   * invoices.InvoiceExpiryWatcher.
   */
  async cancelHeld(byHeight: number): Promise<void> {
    for (const payment of [...this.#heldHtlcs]) {
      if (payment.htlc.expiryHeight <= byHeight) await this.cancelHtlc(payment);
    }
  }

  /**
   * Applies a change to an HTLC's invoice. In the result, `changed` is the invoice as it is now
   * stored.
   */
  async #apply(
    payment: IncomingPayment,
    computeEffect: (invoice: InvoiceRecord, nowMs: number) => HtlcEffect,
  ): Promise<HtlcEffect> {
    const { hash } = (payment.amp && (await this.findFor(payment))) ?? payment;
    let effect: HtlcEffect = {};
    const changed = await this.#update(hash, (stored) => {
      const invoice = this.#withExpiry(stored) ?? stored;
      effect = computeEffect(invoice, this.#clock.unixNow());
      // A hold that has ended while the node was down is stored now, which fails its HTLCs.
      const hasHoldEnded = stored.state === "ACCEPTED" && invoice.state === "CANCELED";
      return effect.changed ?? (hasHoldEnded ? invoice : undefined);
    });
    return { ...effect, changed };
  }

  /** Stores a change and publishes it. */
  async #update(hash: string, change: InvoiceUpdater): Promise<InvoiceRecord | undefined> {
    let before: InvoiceRecord | undefined;
    const invoice = await this.#queue.run(hash, () =>
      this.#store.update(hash, (stored) => {
        before = stored;
        const changed = change(stored);
        if (changed === undefined || this.#newStates !== "unknown") return changed;
        const released = listUncollected(changed);
        if (released.length === 0) return changed;
        return finalizeHtlcs(changed, released, true, this.#clock.unixNow());
      }),
    );
    if (invoice === undefined) return undefined;
    const isNewState = invoice.state !== before?.state;
    this.#options.onUpdate?.(invoice, isNewState);
    const setId = Object.keys(invoice.settledSets ?? {}).find((id) => !before?.settledSets?.[id]);
    const kind = setId !== undefined || isNewState ? "state" : "htlcs";
    // Publish even if nothing changed: another node on the same database may have resolved an HTLC
    // that is waiting here.
    await this.#publish({ kind, invoice, setId });
    return invoice;
  }

  /** Yields an invoice's current state and its changes. See `followInvoice`. */
  async *subscribe(hash: string, signal: AbortSignal): AsyncIterable<InvoiceRecord> {
    using _stream = this.#countStream();
    yield* followInvoice(hash, signal, {
      events: this.#events,
      clock: this.#clock,
      find: () => this.find(hash),
      withExpiry: (invoice) => this.#withExpiry(invoice),
      reportsRelease: this.#newStates === "reported",
    });
  }

  /**
   * Yields invoices as they are added and settled. If an index is non-zero, later entries are
   * replayed first: additions, then settlements. As in lnd, held, released and canceled ones are left out.
   */
  async *subscribeAll(after: Indexes, signal: AbortSignal): AsyncIterable<InvoiceUpdate> {
    const events = this.#events.subscribe(signal);
    using _stream = this.#countStream();
    let { addIndex, settleIndex } = after;
    try {
      if (addIndex > 0) {
        for await (const invoice of replayAdded((from) => this.list(from), addIndex, this.rules)) {
          addIndex = invoice.addIndex;
          if (invoiceStates[invoice.state].isAnnounced) yield { invoice };
        }
      }
      if (settleIndex > 0) {
        for await (const update of replaySettled(this.#store, settleIndex)) {
          settleIndex = Math.max(settleIndex, getSettleIndex(update));
          yield update;
        }
      }
      yield* notifyAfter(events, { addIndex, settleIndex }, this.rules);
    } finally {
      events.stop();
    }
  }

  #countStream(): Disposable {
    this.#streamCount++;
    return { [Symbol.dispose]: () => void this.#streamCount-- };
  }

  async #publish(event: InvoiceEvent): Promise<void> {
    await this.#serverStarted;
    this.#events.publish(event);
  }

  /**
   * Like `#withExpiry`, but stores that an open invoice has expired. Once a client has seen that, it
   * must hold even if the clock goes back, as it does when a lab restarts after `time advance`.
   */
  async #saveExpiry(stored: InvoiceRecord | undefined): Promise<InvoiceRecord | undefined> {
    const invoice = this.#withExpiry(stored);
    if (stored?.state !== "OPEN" || invoice?.state !== "CANCELED") return invoice;
    const expire = (current: InvoiceRecord) =>
      current.state === "OPEN" ? applyExpiry(current, expiresAtUnixMs(current)) : undefined;
    // The answer is right even if it cannot be stored.
    const saved = await this.#store.update(stored.hash, expire).catch(() => undefined);
    void this.#publish({ kind: "state", invoice: saved ?? invoice });
    return saved ?? invoice;
  }

  /** Applies the expiry by time, and by blocks that were mined while the node was down. */
  #withExpiry(invoice: InvoiceRecord | undefined): InvoiceRecord | undefined {
    const nowMs = this.#clock.unixNow();
    const isTooLate =
      invoice?.state === "ACCEPTED" &&
      invoice.htlcs.some(
        (htlc) => isHeld(htlc) && htlc.expiryHeight <= (this.#options.holdCutoff?.() ?? 0),
      );
    return isTooLate ? cancelInvoice(invoice, nowMs) : invoice && applyExpiry(invoice, nowMs);
  }
}

/** Converts a resolved HTLC to the reply for its payer. */
function toOutcome(invoice: InvoiceRecord, htlc: InvoiceHtlc): PaymentOutcome {
  if (htlcStates[htlc.state].countsAsPaid)
    return { outcome: "settled", preimage: (htlc.amp ?? invoice).preimage };
  return { outcome: "refused", detail: htlc.refusal ?? "INVOICE_CANCELED" };
}
