import type { Clock } from "@leaderlab/clock";
import type {
  ArrivedHtlc,
  FailedHtlc,
  HtlcKey,
  HtlcNotice,
  HtlcProgress,
  Ledger,
  SentPayment,
} from "@leaderlab/ledger";
import { type IncomingPayment, payeeRefusal } from "../htlc/incoming-payment.ts";
import type { LightningNetwork, Reply } from "../htlc/lightning-network.ts";
import {
  incomingMsat,
  lastHopOf,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
} from "../htlc/payment-record.ts";
import { unblind } from "../routing/blinded-route.ts";
import { directChannel, ledgerWithChannels } from "../routing/paths.ts";
import { failedAttempt } from "./failed-attempt.ts";
import type { AttemptResult } from "./payment-state.ts";

/** What a sender needs. */
export interface HtlcSenderParts {
  readonly identity: string;
  readonly network: LightningNetwork;
  readonly blockHeight: () => number;
  readonly clock: Pick<Clock, "sleep">;
  /** Aborts when the node must stop. */
  readonly signal: AbortSignal;
  /** Called before a payment passes the node's channels. */
  readonly connect: () => void;
  /** Called for payments that pass no channel of the ledger, which reports the others itself. */
  readonly onHtlc: (htlc: HtlcNotice) => void;
}

interface Delivery {
  readonly payment: PaymentRecord;
  readonly attempt: PaymentAttempt;
  /** With real nodes in place of a blinded path. */
  readonly route: PaymentRoute;
}

/** How long a node waits before it looks for a lost peer again; lnd begins with a second, too. */
const reconnectMs = 1000;

/** Takes attempts to their payees: over channels, or directly as long as the network has none. */
export class HtlcSender {
  readonly #parts: HtlcSenderParts;

  constructor(parts: HtlcSenderParts) {
    this.#parts = parts;
  }

  /**
   * Sends an attempt, or asks again for the result of one that was sent. A failure on the way is returned at once, so
   * that the next part can avoid it. Waits for as long as the payee is away; rejects when the node stops.
   */
  send(payment: PaymentRecord, attempt: PaymentAttempt): AttemptResult | Promise<AttemptResult> {
    const { identity, network } = this.#parts;
    const route = unblind(attempt.route);
    const delivery = { payment, attempt, route };
    const ledger = ledgerWithChannels(network);
    const isDirect = route.hops[0]?.chanId === directChannel(identity, lastHopOf(route).pubKey);
    if (ledger === undefined || isDirect) return this.#sendDirectly(delivery);
    this.#parts.connect();
    const sent = sentPayment(identity, delivery);
    return (
      this.#resultOf(ledger.payments.send(sent), attempt) ?? this.#follow(ledger, sent, delivery)
    );
  }

  /** The ledger has the money, so it alone decides the result. */
  async #follow(ledger: Ledger, sent: SentPayment, delivery: Delivery): Promise<AttemptResult> {
    const { network, clock } = this.#parts;
    const signal = this.#ownSignal();
    for (;;) {
      const receive = await network.find(lastHopOf(delivery.route).pubKey);
      signal.throwIfAborted();
      const progress = ledger.payments.send(sent);
      const result = this.#resultOf(progress, delivery.attempt);
      if (result !== undefined) return result;
      if (progress.status === "held") await untilMoved(ledger, progress, signal);
      if (progress.status !== "arrived") continue;
      const reply = await receive?.(this.#incoming(delivery, progress), signal);
      signal.throwIfAborted();
      if (reply === undefined || reply.outcome === "lost") await clock.sleep(reconnectMs, signal);
      // The payee has done the same, unless a program decided in its place.
      else if (reply.outcome === "settled") ledger.payments.settle(progress, reply.preimage);
      else ledger.payments.fail(progress, payeeRefusal());
      if (reply?.outcome === "failed") return this.#resultOfReply(reply, delivery.attempt);
    }
  }

  async #sendDirectly(delivery: Delivery): Promise<AttemptResult> {
    const { identity, network, clock, onHtlc } = this.#parts;
    const signal = this.#ownSignal();
    const { payment, attempt, route } = delivery;
    const { chanId: channelId, pubKey, forwardMsat, expiry } = lastHopOf(route);
    // Only a client can have made up another channel.
    if (
      payment.isManual &&
      channelId !== directChannel(identity, pubKey) &&
      !(await network.find(pubKey))
    ) {
      return this.#failed({ code: "UNKNOWN_NEXT_PEER", sourceIndex: 0 }, attempt);
    }
    const outgoing = { amountMsat: BigInt(forwardMsat), timeLock: expiry };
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
    for (; ; await clock.sleep(reconnectMs, signal)) {
      const reply = await (await network.find(pubKey))?.(this.#incoming(delivery, htlc), signal);
      signal.throwIfAborted();
      if (reply === undefined || reply.outcome === "lost") continue;
      notify(
        reply.outcome === "settled"
          ? { kind: "settle", preimage: reply.preimage }
          : { kind: "forwardFail" },
      );
      return this.#resultOfReply(reply, attempt);
    }
  }

  /** One for each attempt: Node prints a warning when more than ten wait on the same signal. */
  #ownSignal(): AbortSignal {
    return AbortSignal.any([this.#parts.signal]);
  }

  #incoming(
    { payment, attempt, route }: Delivery,
    htlc: Omit<ArrivedHtlc, "status" | "node">,
  ): IncomingPayment {
    const { paymentAddr = "", totalMsat, amp, records } = lastHopOf(route);
    const { channelId: chanId, htlcIndex, timeLock: expiryHeight, amountMsat, wireRecords } = htlc;
    return {
      hash: attempt.hash,
      paymentAddr,
      amountMsat,
      totalMsat,
      amp,
      records,
      wireRecords,
      paymentIndex: payment.index,
      htlc: { chanId, htlcIndex, acceptHeight: this.#parts.blockHeight(), expiryHeight },
    };
  }

  #resultOf(progress: HtlcProgress, attempt: PaymentAttempt): AttemptResult | undefined {
    if (progress.status === "settled") return { preimage: progress.preimage };
    return progress.status === "failed" ? this.#failed(progress, attempt) : undefined;
  }

  #resultOfReply(
    reply: Exclude<Reply, { outcome: "lost" }>,
    attempt: PaymentAttempt,
  ): AttemptResult {
    if (reply.outcome === "settled") return { preimage: reply.preimage };
    if (reply.outcome === "failed" && reply.reason !== "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS") {
      return { reason: reply.reason };
    }
    const { code } = payeeRefusal(reply.outcome === "refused" ? reply.detail : undefined);
    return this.#failed({ code, sourceIndex: attempt.route.hops.length }, attempt);
  }

  #failed(
    { code, sourceIndex }: Pick<FailedHtlc, "code" | "sourceIndex">,
    { route }: PaymentAttempt,
  ): AttemptResult {
    const { network, blockHeight } = this.#parts;
    return failedAttempt({ code, sourceIndex, height: blockHeight() }, route, network.ledger);
  }
}

function sentPayment(from: string, { payment, attempt, route }: Delivery): SentPayment {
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

/** Resolves when an HTLC has moved on, or the signal aborts. */
function untilMoved({ payments }: Ledger, key: HtlcKey, signal: AbortSignal): Promise<void> {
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
