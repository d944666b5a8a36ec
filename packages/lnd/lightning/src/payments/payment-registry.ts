import { type Clock, LinkedAbortController, type Random, type Timer } from "@leaderlab/clock";
import { createBroadcast, KeyedQueue, LndError } from "@leaderlab/lnd-node";
import type { BackendClient } from "../chain/backend-client.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import {
  type FailureReason,
  getLastHop,
  type NewPayment,
  type PaymentAttempt,
  type PaymentRecord,
} from "../htlc/payment-record.ts";
import { toStuckPayment } from "../htlc/stuck-payments.ts";
import type { ListCursor } from "../invoices/invoice-store.ts";
import type { PaymentStoreRules } from "../stores/store-rules.ts";
import type { HtlcSender } from "./htlc-sender.ts";
import {
  type AttemptResult,
  hasTimedOut,
  isDecided,
  isNewer,
  liveAttempts,
  needsAttempt,
  withReason,
  withResult,
} from "./payment-state.ts";
import type { PaymentStore } from "./payment-store.ts";
import { type PlanDeps, type PlannedAttempt, planAttempt } from "./plan-attempt.ts";

/** The dependencies of a `PaymentRegistry`. */
export interface PaymentRegistryDeps extends PlanDeps {
  readonly identity?: string;
  readonly store: PaymentStore;
  readonly sender: HtlcSender;
  readonly backend?: Pick<BackendClient, "request"> | undefined;
  readonly network?: Pick<LightningNetwork, "failures">;
  /** `--keep-failed-payment-attempts`. Default: false. */
  readonly keepsFailedAttempts?: boolean | undefined;
  readonly clock: Pick<Clock, "unixNow" | "setTimer">;
  readonly random: Pick<Random, "nextBytes">;
  /**
   * Aborts when the node shuts down. Pending payments stay in flight, and the next leader resumes
   * them.
   */
  readonly signal: AbortSignal;
  /** Called with the error when a payment cannot be continued. */
  readonly onFault: (error: unknown) => void;
  /** Called with a payment after each change, and with each stored payment by `resume`. */
  readonly onUpdate?: (payment: PaymentRecord) => void;
}

const finalStateTimeoutMs = 1000;

/**
 * Returns whether a payment's timeout or its client's cancellation came first, if either has come.
 * Only the process that started the payment knows this.
 */
type GetInterruption = () => FailureReason | undefined;

/**
 * The node's payments and their subscribers. Each attempt is stored before it is sent. Mirrors: lnd
 * ControlTower.
 */
export class PaymentRegistry {
  readonly #deps: PaymentRegistryDeps;
  readonly #events = createBroadcast<PaymentRecord>();
  readonly #queue = new KeyedQueue();
  /** The indexes of the payments that this process is working on. */
  readonly #activeIndexes = new Set<number>();

  constructor(deps: PaymentRegistryDeps) {
    this.#deps = deps;
  }

  get rules(): PaymentStoreRules {
    return this.#deps.store.rules;
  }

  /**
   * Starts a payment, which continues in the background. No new attempts start once
   * `cancelSignal` aborts. Rejects with an `LndError` if the payment cannot start.
   */
  async begin(payment: NewPayment, cancelSignal?: AbortSignal): Promise<PaymentRecord> {
    const { store, random } = this.#deps;
    const randomHex = () => Buffer.from(random.nextBytes(32)).toString("hex");
    const fullPayment = payment.isAmp
      ? {
          ...payment,
          hash: randomHex(),
          ampRoot: randomHex(),
          paymentAddr: payment.paymentAddr || randomHex(),
        }
      : payment;
    const started = await this.#change(fullPayment, () => store.begin(fullPayment));
    const injected = this.#deps.network?.failures.take();
    this.#deps.network?.failures.stuck.onStart(toStuckPayment(this.#deps.identity ?? "", started));
    if (injected === undefined)
      this.#start(started, this.#watchInterruption(started, cancelSignal));
    else await this.#fail(started, injected);
    return started;
  }

  /** Starts a payment and yields each of its states. */
  send(
    payment: NewPayment,
    signal: AbortSignal,
    isCancelable = false,
  ): AsyncIterable<PaymentRecord> {
    return this.#stream(() => this.begin(payment, isCancelable ? signal : undefined), signal);
  }

  /**
   * Sends one attempt over a given route and resolves with its result. An MPP part joins the
   * payment in flight. A failed attempt fails the whole payment, unless the failure is temporary
   * and `skipTempErrors` is set. Rejects with an `LndError` if the attempt is invalid.
   */
  async sendToRoute(
    payment: NewPayment,
    planned: PlannedAttempt,
    skipTempErrors: boolean,
  ): Promise<PaymentAttempt> {
    const { store, sender, clock } = this.#deps;
    const isPart = getLastHop(planned.route).totalMsat !== undefined;
    const stored = await this.#change(payment, () =>
      store.attemptManually(payment, { ...planned, startUnixMs: clock.unixNow() }, isPart),
    );
    const attempt = stored.attempts.at(-1) as PaymentAttempt;
    const result = await sender.send(stored, attempt);
    const isFatal = result.failure !== undefined && !skipTempErrors;
    const defaultReason = isFatal ? "FAILURE_REASON_ERROR" : undefined;
    const resolved = await this.#resolveAttempt(stored, attempt.id, { ...result, defaultReason });
    return resolved.attempts.find(({ id }) => id === attempt.id) ?? attempt;
  }

  /**
   * Resumes the payments that the previous leader or process left in flight. Skips payments that
   * this process has already started, which is possible before SERVER_ACTIVE. `onRead` is called
   * with every stored payment.
   */
  async resume(onRead?: (payment: PaymentRecord) => void): Promise<void> {
    const { store, missionControl } = this.#deps;
    const resetUnixMs = await store.readResetTime();
    for await (const payment of store.list({ offset: 0, isReversed: false })) {
      onRead?.(payment);
      this.#deps.onUpdate?.(payment);
      for (const attempt of payment.attempts)
        if (attempt.endUnixMs > resetUnixMs) missionControl.reportResult(attempt);
      const isActive = this.#activeIndexes.has(payment.index);
      if (isActive) continue;
      if (payment.status === "IN_FLIGHT") this.#start(payment, undefined, true);
      else this.#onEnd(payment);
    }
  }

  /** Clears mission control, and keeps the next process from rebuilding it from older attempts. */
  async resetMissionControl(): Promise<void> {
    const { store, missionControl, clock } = this.#deps;
    await store.writeResetTime(clock.unixNow());
    missionControl.reset();
  }

  async find(hash: string): Promise<PaymentRecord | undefined> {
    const payment = await this.#deps.store.find(hash);
    return payment && this.#hideFailedAttempts(payment);
  }

  async *list(from: ListCursor): AsyncIterable<PaymentRecord> {
    for await (const payment of this.#deps.store.list(from))
      yield this.#hideFailedAttempts(payment);
  }

  /**
   * lnd deletes the failed attempts of a payment that it routed once that has finished. They stay
   * in our database, because mission control is rebuilt from them.
   */
  #hideFailedAttempts(payment: PaymentRecord): PaymentRecord {
    const isKept =
      this.#deps.keepsFailedAttempts || payment.isManual || payment.status === "IN_FLIGHT";
    return isKept ? payment : { ...payment, attempts: liveAttempts(payment) };
  }

  /**
   * Deletes a payment, or only its failed attempts. Returns false if it does not exist, and rejects
   * if it is in flight.
   */
  delete(hash: string, failedAttemptsOnly = false): Promise<boolean> {
    return this.#deps.store.delete(hash, failedAttemptsOnly);
  }

  /**
   * Yields a payment's current state and every change until it is final. Yields nothing if it does
   * not exist.
   */
  track(hash: string, signal: AbortSignal): AsyncIterable<PaymentRecord> {
    return this.#stream(() => this.find(hash), signal);
  }

  /**
   * Waits until a payment's final state is stored. Gives up after a second, because another part
   * may still be held.
   */
  async waitUntilFinal(hash: string, signal: AbortSignal): Promise<void> {
    const stopWaiting = new LinkedAbortController(signal);
    const states = this.track(hash, stopWaiting.signal);
    let timer: Timer | undefined;
    await new Promise<void>((resolve) => {
      timer = this.#deps.clock.setTimer(finalStateTimeoutMs, resolve);
      // The payment itself reports database failures.
      drain(states).then(resolve, () => resolve());
    });
    timer?.cancel();
    stopWaiting.abort();
  }

  /** Yields the payments in flight, and then every change to any payment. */
  async *trackAll(signal: AbortSignal): AsyncIterable<PaymentRecord> {
    const events = this.#events.subscribe(signal);
    try {
      for await (const payment of this.list({ offset: 0, isReversed: false })) {
        if (payment.status === "IN_FLIGHT") yield payment;
      }
      yield* events;
    } finally {
      events.stop();
    }
  }

  async *#stream(
    getInitial: () => Promise<PaymentRecord | undefined>,
    signal: AbortSignal,
  ): AsyncIterable<PaymentRecord> {
    const events = this.#events.subscribe(signal);
    try {
      let last = await getInitial();
      if (last !== undefined) yield last;
      if (last?.status !== "IN_FLIGHT") return;
      for await (const payment of events) {
        if (payment.index !== last.index) continue;
        const isFinal = payment.status !== "IN_FLIGHT";
        if (!isFinal && !isNewer(payment, last)) continue;
        last = payment;
        yield payment;
        if (isFinal) return;
      }
    } finally {
      events.stop();
    }
  }

  #watchInterruption(payment: PaymentRecord, cancelSignal?: AbortSignal): GetInterruption {
    const isLate = () => hasTimedOut(payment, this.#deps.clock.unixNow());
    let isCanceled = cancelSignal?.aborted === true;
    cancelSignal?.addEventListener("abort", () => {
      isCanceled = !isLate();
    });
    return () => {
      if (isCanceled) return "FAILURE_REASON_CANCELED";
      return isLate() ? "FAILURE_REASON_TIMEOUT" : undefined;
    };
  }

  #start(payment: PaymentRecord, getInterruption?: GetInterruption, isResumed = false): void {
    this.#activeIndexes.add(payment.index);
    this.#runPayment(payment, getInterruption, isResumed)
      .catch((error) => {
        if (!this.#deps.signal.aborted) this.#deps.onFault(error);
      })
      .finally(() => this.#activeIndexes.delete(payment.index));
  }

  /**
   * Sends attempts until they add up to the payment's amount, and retries failed attempts. lnd does
   * not store what a retry needs, so it retries no attempt that an earlier process had sent.
   */
  async #runPayment(
    started: PaymentRecord,
    getInterruption: GetInterruption | undefined,
    isResumed: boolean,
  ): Promise<void> {
    const { sender, signal } = this.#deps;
    const pendingResults = new Map<number, Promise<readonly [id: number, AttemptResult]>>();
    // lnd first asks for the height. If that fails, the payment stays in flight until the next start.
    const reading = this.#deps.backend?.request("getblockchaininfo");
    if (reading) await reading;
    let payment = started;
    while (payment.status === "IN_FLIGHT" && !signal.aborted) {
      const unsentAttempt = liveAttempts(payment).find(
        ({ id, status }) => status === "IN_FLIGHT" && !pendingResults.has(id),
      );
      if (unsentAttempt !== undefined) {
        const result = sender.send(payment, unsentAttempt);
        if (result instanceof Promise) {
          const outcome = result.then((settled) => [unsentAttempt.id, settled] as const);
          // If the node shuts down, this may reject before it is awaited.
          outcome.catch(() => {});
          pendingResults.set(unsentAttempt.id, outcome);
        } else payment = await this.#resolveAttempt(payment, unsentAttempt.id, result);
      } else if (needsAttempt(payment))
        payment = await this.#addAttempt(payment, getInterruption?.());
      else if (pendingResults.size > 0) {
        const [id, result] = await Promise.race(pendingResults.values());
        pendingResults.delete(id);
        payment = await this.#resolveAttempt(payment, id, result);
        const isUnretried = isResumed && result.preimage === undefined && !isDecided(payment);
        const reason = isUnretried ? "FAILURE_REASON_NO_ROUTE" : getInterruption?.();
        // lnd stores an interruption after each result, even a final one. Subscribers to all
        // payments then get a second final event. Mirrors: lnd paymentLifecycle.checkContext.
        if (reason !== undefined) payment = await this.#fail(payment, reason);
        // A retry of a failed payment may have started meanwhile, and has its own loop.
        if (payment.index !== started.index) return;
      } else payment = await this.#fail(payment, "FAILURE_REASON_NO_ROUTE");
    }
  }

  async #addAttempt(payment: PaymentRecord, interruption?: FailureReason): Promise<PaymentRecord> {
    const { store, clock } = this.#deps;
    const startUnixMs = clock.unixNow();
    if (interruption !== undefined) return this.#fail(payment, interruption);
    if (hasTimedOut(payment, startUnixMs)) return this.#fail(payment, "FAILURE_REASON_TIMEOUT");
    const planned = await planAttempt(payment, this.#deps);
    if (typeof planned === "string") return this.#fail(payment, planned);
    try {
      return await this.#change(payment, () => store.attempt(payment, { ...planned, startUnixMs }));
    } catch (error) {
      if (!(error instanceof LndError)) throw error;
      return this.#fail(payment, "FAILURE_REASON_ERROR");
    }
  }

  async #resolveAttempt(
    payment: PaymentRecord,
    id: number,
    result: AttemptResult,
  ): Promise<PaymentRecord> {
    const { store, clock, missionControl } = this.#deps;
    // lnd reports the failure reason before it resolves the attempt.
    const failingPayment = withReason(payment, result.reason);
    if (failingPayment !== payment && !payment.isManual) this.#events.publish(failingPayment);
    return this.#change(payment, async () => {
      const resolved = await store.update(payment.hash, (current) =>
        withResult(current, id, result, clock.unixNow()),
      );
      for (const attempt of resolved.attempts)
        if (attempt.id === id) missionControl.reportResult(attempt);
      return resolved;
    });
  }

  #onEnd({ hash }: PaymentRecord): void {
    this.#deps.network?.failures.stuck.onEnd({ from: this.#deps.identity ?? "", hash });
  }

  #fail(payment: PaymentRecord, reason: FailureReason): Promise<PaymentRecord> {
    return this.#change(payment, () =>
      this.#deps.store.update(payment.hash, (current) =>
        current.index === payment.index ? withReason(current, reason) : current,
      ),
    );
  }

  async #change({ hash }: NewPayment, write: () => Promise<PaymentRecord>): Promise<PaymentRecord> {
    const changed = await this.#queue.run(hash, write);
    if (changed.status !== "IN_FLIGHT") this.#onEnd(changed);
    this.#deps.onUpdate?.(changed);
    this.#events.publish(changed);
    return changed;
  }
}

async function drain(states: AsyncIterable<PaymentRecord>): Promise<void> {
  for await (const _state of states);
}
