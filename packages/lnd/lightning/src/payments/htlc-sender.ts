import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import type {
  ArrivedHtlc,
  Channel,
  FailedHtlc,
  HtlcKey,
  HtlcNotice,
  HtlcProgress,
  Ledger,
  SentPayment,
} from "@leaderlab/ledger";
import { accountableRecord } from "../htlc/custom-records.ts";
import { type IncomingPayment, toPayeeFailure } from "../htlc/incoming-payment.ts";
import type { LightningNetwork, ReceivePayment, Reply } from "../htlc/lightning-network.ts";
import {
  getLastHop,
  incomingMsat,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
} from "../htlc/payment-record.ts";
import { toStuckPayment } from "../htlc/stuck-payments.ts";
import { unblind } from "../routing/blinded-route.ts";
import { directChannel, getRoutingLedger } from "../routing/pathfinder.ts";
import { lacksPhantomFee, readPhantomFee, skipPhantom } from "../routing/phantom-hop.ts";
import { failedAttempt } from "./failed-attempt.ts";
import type { AttemptResult } from "./payment-state.ts";

/** The dependencies of an `HtlcSender`. */
export interface HtlcSenderDeps {
  readonly identity: string;
  readonly network: LightningNetwork;
  readonly blockHeight: () => number;
  readonly clock: Pick<Clock, "sleep">;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  /** See `PeerConnections.prepareToSend`. */
  readonly prepareToSend: (channel: Channel | undefined) => Promise<void> | undefined;
  /** Returns how long an HTLC takes over this many channels, or undefined if the node does not lag. */
  readonly drawTransitMs?: ((hopCount: number) => number | undefined) | undefined;
  /**
   * Reports the HTLC events of direct payments. For payments over channels, the ledger reports
   * them.
   */
  readonly onHtlc: (htlc: HtlcNotice) => void;
}

interface Delivery {
  readonly payment: PaymentRecord;
  readonly attempt: PaymentAttempt;
  /** The route, with any blinded path or phantom resolved to real nodes. */
  readonly route: PaymentRoute;
  /** The height at which the attempt was sent, which a payee reports if it rejects the HTLC. */
  readonly height: number;
}

/**
 * How long a node waits before it looks for a disconnected payee again. lnd's backoff also starts
 * at a second.
 */
const reconnectMs = 1000;

/**
 * Delivers payment attempts over channels, or directly to the payee while the network allows
 * that.
 */
export class HtlcSender {
  readonly #deps: HtlcSenderDeps;

  constructor(deps: HtlcSenderDeps) {
    this.#deps = deps;
  }

  /**
   * Sends an attempt, or fetches its result if it was already sent. A routing failure is returned
   * synchronously, so that the next part can avoid the same route. Waits while the payee is
   * offline, and rejects when the node shuts down.
   */
  send(payment: PaymentRecord, attempt: PaymentAttempt): AttemptResult | Promise<AttemptResult> {
    const { identity, network } = this.#deps;
    const route = skipPhantom(unblind(attempt.route));
    const delivery = { payment, attempt, route, height: this.#deps.blockHeight() };
    if (lacksPhantomFee(attempt.route)) {
      const [sourceIndex, height] = [route.hops.length, delivery.height];
      const failure = { code: "FEE_INSUFFICIENT", sourceIndex, height } as const;
      return failedAttempt(failure, attempt.route, { identity, ledger: network.ledger });
    }
    const ledger = getRoutingLedger(network);
    // A direct payment may still be in flight when the first channel opens.
    const isDirect =
      network.directPayments &&
      route.hops[0]?.chanId === directChannel(identity, getLastHop(route).pubKey);
    if (ledger === undefined || isDirect)
      return this.#withAttemptSignal((signal) => this.#sendDirectly(delivery, signal));
    const sent = toSentPayment(identity, delivery);
    if (!ledger.payments.hasSent(sent.id)) {
      const ready = this.#deps.prepareToSend(ledger.channelOf(route.hops[0]?.chanId ?? ""));
      if (ready) return ready.then(() => this.send(payment, attempt));
    }
    const result = this.#toResult(ledger.payments.send(sent), delivery);
    if (result !== undefined && ledger.payments.splits.getRemainder(sent) === undefined)
      return result;
    return this.#awaitResult(ledger, sent, delivery);
  }

  /**
   * Waits for an attempt over channels. If a forwarder splits it, the payer's result no longer
   * depends on the payee, and the remainder is delivered in the background.
   */
  async #awaitResult(
    ledger: Ledger,
    sent: SentPayment,
    delivery: Delivery,
  ): Promise<AttemptResult> {
    const { payments } = ledger;
    const follow = (getProgress: () => HtlcProgress) =>
      this.#withAttemptSignal((signal) => this.#deliver(ledger, getProgress, delivery, signal));
    const isSplit = () => payments.splits.getRemainder(sent) !== undefined;
    let unwatch = () => {};
    const splitting = new Promise<void>((resolve) => {
      if (isSplit()) resolve();
      else unwatch = payments.splits.watch(sent.id, resolve);
    });
    const delivering = follow(() => payments.splits.getRemainder(sent) ?? payments.send(sent));
    const result = await Promise.race([delivering, splitting]).finally(unwatch);
    return result && !isSplit() ? result : follow(() => payments.send(sent));
  }

  /** Delivers an HTLC to its payee, and waits for the ledger to resolve the attempt. */
  async #deliver(
    ledger: Ledger,
    getProgress: () => HtlcProgress,
    delivery: Delivery,
    signal: AbortSignal,
  ): Promise<AttemptResult> {
    const { clock } = this.#deps;
    const transit = this.#travel(delivery, signal);
    if (transit) await transit;
    for (;;) {
      const receive = await this.#findPayee(delivery);
      signal.throwIfAborted();
      const progress = getProgress();
      const result = this.#toResult(progress, delivery);
      if (result !== undefined) return result;
      if (progress.status === "held" || progress.status === "onChain")
        await waitForProgress(ledger, progress, signal);
      if (progress.status !== "arrived") continue;
      if (receive === "stuck") {
        const moved = new LinkedAbortController(signal);
        const unwatch = ledger.payments.watch(progress, () => moved.abort());
        await this.#waitForRelease(delivery, moved.signal).finally(() => {
          unwatch();
          moved.unlink();
        });
        continue;
      }
      const reply = await receive?.(this.#toIncomingPayment(delivery, progress), signal);
      signal.throwIfAborted();
      if (reply === undefined || reply.outcome === "lost") await clock.sleep(reconnectMs, signal);
      // Normally the payee has already settled the HTLC. If `decidePayments` supplied the result,
      // it has not.
      else if (reply.outcome === "settled") ledger.payments.settle(progress, reply.preimage);
      else ledger.payments.fail(progress, toPayeeFailure());
      if (reply?.outcome === "failed") return this.#replyToResult(reply, delivery);
    }
  }

  async #sendDirectly(delivery: Delivery, signal: AbortSignal): Promise<AttemptResult> {
    const { identity, network, clock, onHtlc } = this.#deps;
    const { payment, attempt, route } = delivery;
    const { chanId: channelId, pubKey, forwardMsat, expiry } = getLastHop(route);
    // Only a client-supplied route can name a different channel.
    if (
      payment.isManual &&
      channelId !== directChannel(identity, pubKey) &&
      !(await network.find(pubKey))
    ) {
      return this.#toFailedResult({ code: "UNKNOWN_NEXT_PEER", sourceIndex: 0 }, delivery);
    }
    const feeMsat = readPhantomFee(getLastHop(attempt.route).chanId) ?? 0n;
    const outgoing = { amountMsat: BigInt(forwardMsat) + feeMsat, timeLock: expiry };
    const htlc = {
      channelId,
      htlcIndex: attempt.id,
      wireRecords: payment.firstHopRecords,
      ...outgoing,
    };
    const circuit = {
      incomingChannel: "0",
      incomingIndex: 0,
      outgoingChannel: channelId,
      outgoingIndex: attempt.id,
    };
    const notify = (change: HtlcNotice["change"]) => onHtlc({ ...circuit, type: "SEND", change });
    notify({ kind: "forward", incoming: { amountMsat: 0n, timeLock: 0 }, outgoing });
    const transit = this.#travel(delivery, signal);
    if (transit) await transit;
    for (; ; await clock.sleep(reconnectMs, signal)) {
      let receive = await this.#findPayee(delivery);
      for (; receive === "stuck"; receive = await this.#findPayee(delivery)) {
        await this.#waitForRelease(delivery, signal);
        signal.throwIfAborted();
      }
      const reply = await receive?.(this.#toIncomingPayment(delivery, htlc), signal);
      signal.throwIfAborted();
      if (reply === undefined || reply.outcome === "lost") continue;
      notify(
        reply.outcome === "settled"
          ? { kind: "settle", preimage: reply.preimage }
          : { kind: "forwardFail" },
      );
      return this.#replyToResult(reply, delivery);
    }
  }

  /** Waits until an HTLC reaches its payee. Returns undefined if it does so at once. */
  #travel({ route }: Delivery, signal: AbortSignal): Promise<void> | undefined {
    const { network, drawTransitMs } = this.#deps;
    const delayMs = drawTransitMs?.(route.hops.length);
    return delayMs === undefined ? undefined : network.waitInTransit?.(delayMs, signal);
  }

  /** Returns the payee's handler, or undefined if it is offline. A test may stand in for it. */
  #findPayee({
    payment,
    route,
  }: Delivery): "stuck" | ReceivePayment | Promise<ReceivePayment | undefined> {
    const { identity: from, network } = this.#deps;
    network.failures.stuck.onSent(toStuckPayment(from, payment));
    const state = network.failures.stuck.get({ from, hash: payment.hash })?.state;
    if (state === "waiting") return "stuck";
    if (state === "rejected")
      return async () => ({ outcome: "refused", detail: "INVOICE_CANCELED" });
    return network.find(getLastHop(route).pubKey);
  }

  async #waitForRelease({ payment: { hash } }: Delivery, signal: AbortSignal): Promise<void> {
    const { identity: from, network } = this.#deps;
    await network.failures.stuck.waitForRelease({ from, hash }, signal);
  }

  /**
   * Gives an attempt its own signal, because Node warns when a signal has more than ten
   * listeners.
   */
  #withAttemptSignal(
    attempt: (signal: AbortSignal) => Promise<AttemptResult>,
  ): Promise<AttemptResult> {
    const controller = new LinkedAbortController(this.#deps.signal);
    return attempt(controller.signal).finally(() => controller.unlink());
  }

  #toIncomingPayment(
    { payment, attempt, route }: Delivery,
    htlc: Omit<ArrivedHtlc, "status" | "node">,
  ): IncomingPayment {
    const { paymentAddr = "", totalMsat, amp, records } = getLastHop(route);
    const { channelId: chanId, htlcIndex, timeLock: expiryHeight, amountMsat, wireRecords } = htlc;
    return {
      hash: attempt.hash,
      paymentAddr,
      amountMsat: amountMsat - (readPhantomFee(getLastHop(attempt.route).chanId) ?? 0n),
      totalMsat,
      amp,
      records,
      // Each forwarding node adds this record.
      wireRecords: route.hops.length > 1 ? { ...accountableRecord, ...wireRecords } : wireRecords,
      paymentIndex: payment.index,
      htlc: { chanId, htlcIndex, acceptHeight: this.#deps.blockHeight(), expiryHeight },
    };
  }

  #toResult(progress: HtlcProgress, delivery: Delivery): AttemptResult | undefined {
    if (progress.status === "settled") return { preimage: progress.preimage };
    return progress.status === "failed" ? this.#toFailedResult(progress, delivery) : undefined;
  }

  #replyToResult(reply: Exclude<Reply, { outcome: "lost" }>, delivery: Delivery): AttemptResult {
    if (reply.outcome === "settled") return { preimage: reply.preimage };
    if (reply.outcome === "failed" && reply.reason !== "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS") {
      return { reason: reply.reason };
    }
    const { code } = toPayeeFailure(reply.outcome === "refused" ? reply.detail : undefined);
    return this.#toFailedResult({ code, sourceIndex: delivery.route.hops.length }, delivery);
  }

  #toFailedResult(
    { code, sourceIndex, isIntercepted }: Omit<FailedHtlc, "status" | "direction">,
    { attempt, route, height }: Delivery,
  ): AttemptResult {
    const { identity, network } = this.#deps;
    const context = { identity, ledger: network.ledger, isIntercepted };
    // The payer's route may have more hops than the real one, and its last stands for the payee.
    const index = sourceIndex === route.hops.length ? attempt.route.hops.length : sourceIndex;
    return failedAttempt({ code, sourceIndex: index, height }, attempt.route, context);
  }
}

function toSentPayment(from: string, { payment, attempt, route }: Delivery): SentPayment {
  const hops = route.hops.map(({ chanId, pubKey, forwardMsat, expiry, records }, index) => ({
    channelId: chanId,
    to: pubKey,
    forwardMsat: BigInt(forwardMsat),
    feeMsat: incomingMsat(route, index) - BigInt(forwardMsat),
    expiry,
    records,
  }));
  return {
    id: `${from} ${payment.hash} ${attempt.id}`,
    from,
    whole: { hash: payment.hash, amountMsat: BigInt(payment.valueMsat) },
    hash: attempt.hash,
    route: { hops, totalMsat: BigInt(route.totalMsat), totalTimeLock: route.totalTimeLock },
    wireRecords: payment.firstHopRecords,
  };
}

/** Resolves when an HTLC is forwarded or resolved, or when the signal aborts. */
function waitForProgress({ payments }: Ledger, key: HtlcKey, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      unwatch();
      signal.removeEventListener("abort", done);
      resolve();
    };
    const unwatch = payments.watch(key, done);
    signal.addEventListener("abort", done);
  });
}
