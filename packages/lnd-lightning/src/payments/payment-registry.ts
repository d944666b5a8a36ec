import type { Clock, Random, Timer } from "@leaderlab/clock";
import { createNotices, KeyedQueue, LndError } from "@leaderlab/lnd-node";
import {
  type FailureReason,
  lastHopOf,
  type NewPayment,
  type PaymentAttempt,
  type PaymentRecord,
} from "../htlc/payment-record.ts";
import type { ListFrom } from "../invoices/invoice-store.ts";
import type { HtlcSender } from "./htlc-sender.ts";
import {
  type AttemptResult,
  liveAttempts,
  needsAttempt,
  progressOf,
  withReason,
  withResult,
} from "./payment-state.ts";
import type { PaymentStore } from "./payment-store.ts";
import { type PlannedAttempt, type PlanParts, planAttempt } from "./plan-attempt.ts";

/** What payments need. */
export interface PaymentRegistryParts extends PlanParts {
  readonly store: PaymentStore;
  readonly sender: HtlcSender;
  readonly clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly random: Pick<Random, "nextBytes">;
  /** Aborts when the node must stop: waiting payments stay in flight, and the next leader resumes them. */
  readonly signal: AbortSignal;
  /** Called with a payment that could not be continued. */
  readonly onFault: (error: unknown) => void;
}

const endWaitMs = 1000;

/** The node's payments and their subscribers. Each attempt is stored before it is sent. Mirrors: lnd ControlTower. */
export class PaymentRegistry {
  readonly #parts: PaymentRegistryParts;
  readonly #notices = createNotices<PaymentRecord>();
  readonly #queue = new KeyedQueue();
  /** The indexes of the payments that are in progress here. */
  readonly #underWay = new Set<number>();

  constructor(parts: PaymentRegistryParts) {
    this.#parts = parts;
  }

  /**
   * Begins a payment and continues it, whether or not a client listens; once `canceled` aborts, it begins no more
   * attempts. Rejects with LndError when it cannot begin.
   */
  async begin(payment: NewPayment, canceled?: AbortSignal): Promise<PaymentRecord> {
    const { store, random } = this.#parts;
    const secret = () => Buffer.from(random.nextBytes(32)).toString("hex");
    const complete = payment.isAmp
      ? {
          ...payment,
          hash: secret(),
          ampRoot: secret(),
          paymentAddr: payment.paymentAddr || secret(),
        }
      : payment;
    const begun = await this.#change(complete, () => store.begin(complete));
    this.#start(begun, canceled);
    return begun;
  }

  /** Begins a payment, and yields each of its states. */
  send(
    payment: NewPayment,
    signal: AbortSignal,
    isCancelable = false,
  ): AsyncIterable<PaymentRecord> {
    return this.#follow(() => this.begin(payment, isCancelable ? signal : undefined), signal);
  }

  /**
   * Sends one attempt, and resolves when it has ended. A part joins a payment in flight. A failure ends the payment,
   * unless it is temporary and `keepsOpen` is set. Rejects with LndError.
   */
  async sendOver(
    payment: NewPayment,
    planned: PlannedAttempt,
    keepsOpen: boolean,
  ): Promise<PaymentAttempt> {
    const { store, sender, clock } = this.#parts;
    const isPart = lastHopOf(planned.route).totalMsat !== undefined;
    const sending = await this.#change(payment, () =>
      store.attemptManually(payment, { ...planned, startUnixMs: clock.unixNow() }, isPart),
    );
    const attempt = sending.attempts.at(-1) as PaymentAttempt;
    const result = await sender.send(sending, attempt);
    const isFatal = result.failure !== undefined && !keepsOpen;
    const reason = result.reason ?? (isFatal ? "FAILURE_REASON_ERROR" : undefined);
    const ended = await this.#endAttempt(sending, attempt.id, { ...result, reason });
    return ended.attempts.find(({ id }) => id === attempt.id) ?? attempt;
  }

  /**
   * Continues payments that were in flight when a node with this database ended; not those that this one has begun,
   * which may happen before its server has started.
   */
  async resume(): Promise<void> {
    for await (const payment of this.list({ offset: 0, isReversed: false })) {
      for (const attempt of payment.attempts) this.#parts.missionControl.learn(attempt);
      const isOurs = this.#underWay.has(payment.index);
      if (payment.status === "IN_FLIGHT" && !isOurs) this.#start(payment);
    }
  }

  find(hash: string): Promise<PaymentRecord | undefined> {
    return this.#parts.store.find(hash);
  }

  list(from: ListFrom): AsyncIterable<PaymentRecord> {
    return this.#parts.store.list(from);
  }

  /** Deletes a payment, or only its failed attempts; false when it does not exist. Rejects for one in flight. */
  delete(hash: string, isFailedAttemptsOnly = false): Promise<boolean> {
    return this.#parts.store.delete(hash, isFailedAttemptsOnly);
  }

  /** The current state of a payment and its changes, until it has ended; nothing when it does not exist. */
  track(hash: string, signal: AbortSignal): AsyncIterable<PaymentRecord> {
    return this.#follow(() => this.find(hash), signal);
  }

  /** Waits until the end of a payment is stored, but for no more than a second: another part may still be held. */
  async untilEnded(hash: string, signal: AbortSignal): Promise<void> {
    const waited = new AbortController();
    const states = this.track(hash, AbortSignal.any([signal, waited.signal]));
    let timer: Timer | undefined;
    await new Promise<void>((resolve) => {
      timer = this.#parts.clock.setTimer(endWaitMs, resolve);
      // A database that fails is reported by the payment itself.
      drain(states).then(resolve, () => resolve());
    });
    timer?.cancel();
    waited.abort();
  }

  /** The changes of every payment from now on, beginning with those in flight. */
  async *trackAll(signal: AbortSignal): AsyncIterable<PaymentRecord> {
    const change = this.#notices.subscribe(signal);
    try {
      for await (const payment of this.list({ offset: 0, isReversed: false })) {
        if (payment.status === "IN_FLIGHT") yield payment;
      }
      yield* change;
    } finally {
      change.stop();
    }
  }

  async *#follow(
    first: () => Promise<PaymentRecord | undefined>,
    signal: AbortSignal,
  ): AsyncIterable<PaymentRecord> {
    const change = this.#notices.subscribe(signal);
    try {
      let last = await first();
      if (last !== undefined) yield last;
      if (last?.status !== "IN_FLIGHT") return;
      for await (const payment of change) {
        if (payment.index !== last.index) continue;
        const hasEnded = payment.status !== "IN_FLIGHT";
        if (!hasEnded && progressOf(payment) <= progressOf(last)) continue;
        last = payment;
        yield payment;
        if (hasEnded) return;
      }
    } finally {
      change.stop();
    }
  }

  #start(payment: PaymentRecord, canceled?: AbortSignal): void {
    this.#underWay.add(payment.index);
    this.#drive(payment, canceled)
      .catch((error) => {
        if (!this.#parts.signal.aborted) this.#parts.onFault(error);
      })
      .finally(() => this.#underWay.delete(payment.index));
  }

  /** Sends attempts until they add up to the amount, and replaces those that fail. */
  async #drive(begun: PaymentRecord, canceled: AbortSignal | undefined): Promise<void> {
    const { sender, signal } = this.#parts;
    const waiting = new Map<number, Promise<readonly [id: number, AttemptResult]>>();
    let payment = begun;
    while (payment.status === "IN_FLIGHT" && !signal.aborted) {
      const unsent = liveAttempts(payment).find(
        ({ id, status }) => status === "IN_FLIGHT" && !waiting.has(id),
      );
      if (unsent !== undefined) {
        const result = sender.send(payment, unsent);
        if (result instanceof Promise) {
          const ending = result.then((late) => [unsent.id, late] as const);
          // It may reject, when the node stops, before it is awaited.
          ending.catch(() => {});
          waiting.set(unsent.id, ending);
        } else payment = await this.#endAttempt(payment, unsent.id, result);
      } else if (needsAttempt(payment)) payment = await this.#addAttempt(payment, canceled);
      else if (waiting.size > 0) {
        const [id, result] = await Promise.race(waiting.values());
        waiting.delete(id);
        payment = await this.#endAttempt(payment, id, result);
      } else payment = await this.#fail(payment, "FAILURE_REASON_NO_ROUTE");
    }
  }

  async #addAttempt(
    payment: PaymentRecord,
    canceled: AbortSignal | undefined,
  ): Promise<PaymentRecord> {
    const { store, clock } = this.#parts;
    const startUnixMs = clock.unixNow();
    if (canceled?.aborted) return this.#fail(payment, "FAILURE_REASON_CANCELED");
    if (startUnixMs - payment.createdUnixMs >= (payment.limits?.timeoutMs ?? Infinity)) {
      return this.#fail(payment, "FAILURE_REASON_TIMEOUT");
    }
    const planned = await planAttempt(payment, this.#parts);
    if (typeof planned === "string") return this.#fail(payment, planned);
    try {
      return await this.#change(payment, () => store.attempt(payment, { ...planned, startUnixMs }));
    } catch (error) {
      if (!(error instanceof LndError)) throw error;
      return this.#fail(payment, "FAILURE_REASON_ERROR");
    }
  }

  async #endAttempt(
    payment: PaymentRecord,
    id: number,
    result: AttemptResult,
  ): Promise<PaymentRecord> {
    const { store, clock, missionControl } = this.#parts;
    // lnd reports why a payment fails before it ends the attempt.
    const doomed = withReason(payment, result.reason);
    if (doomed !== payment && !payment.isManual) this.#notices.publish(doomed);
    return this.#change(payment, async () => {
      const ended = await store.update(payment.hash, (now) =>
        withResult(now, id, result, clock.unixNow()),
      );
      for (const attempt of ended.attempts) if (attempt.id === id) missionControl.learn(attempt);
      return ended;
    });
  }

  #fail(payment: PaymentRecord, reason: FailureReason): Promise<PaymentRecord> {
    return this.#change(payment, () =>
      this.#parts.store.update(payment.hash, (now) => withReason(now, reason)),
    );
  }

  async #change({ hash }: NewPayment, write: () => Promise<PaymentRecord>): Promise<PaymentRecord> {
    const changed = await this.#queue.run(hash, write);
    this.#notices.publish(changed);
    return changed;
  }
}

async function drain(states: AsyncIterable<PaymentRecord>): Promise<void> {
  for await (const _state of states);
}
