import { describeRouteHints, payFromOutside } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { interrupted, PaymentError } from "./errors.ts";
import {
  directPaymentsHint,
  explainInvoice,
  explainRouting,
  inboundMsat,
  outboundMsat,
  rejectedCode,
} from "./explain-failure.ts";
import { type CounterpartyNode, describeOffline, type NodeDirectory } from "./node-directory.ts";
import { findInvoice, isAmp, isKeysend, type ParsedInvoice } from "./read-invoice.ts";

/** A payment to send. */
export interface PaymentOrder {
  readonly invoice: ParsedInvoice;
  readonly amountMsat: bigint;
  /** The node that pays. Without one, the payment comes from outside and moves no balance. */
  readonly payer: CounterpartyNode | undefined;
  /** Whether to send it in two parts if it can be, so that the payee can lose one of them. */
  readonly isSplit?: boolean;
}

/** A settled payment. */
export interface Settlement {
  readonly preimage: string;
  readonly feeMsat: number;
}

const offerFeatures = ["TLV_ONION_REQ", "PAYMENT_ADDR_REQ", "MPP_OPT"] as const;
const routingCodes = ["FAILURE_REASON_NO_ROUTE", "FAILURE_REASON_INSUFFICIENT_BALANCE"];
const keysendHint = "; lnd takes a keysend only with --accept-keysend (acceptKeysend: true)";

/** The error for a payee that went offline with the payment in flight. */
export const payeeStopped = () =>
  interrupted(
    new PaymentError(
      "payee_offline",
      "the payee stopped before it replied; start it, and look up the invoice",
    ),
  );

/** Sends a payment and waits until it is settled. Rejects with a `PaymentError` if it fails. */
export async function sendPayment(
  order: PaymentOrder,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Settlement> {
  const { payer } = order;
  if (payer?.isServing === false) {
    throw new PaymentError("payer_offline", `the payer cannot pay: ${describeOffline(payer)}`);
  }
  if (payer === undefined && !directory.deps.lightning.directPayments) {
    const message = `no route: a payment needs a channel, and the lab has no other node; add a peer and open a channel, or ${directPaymentsHint}`;
    throw new PaymentError("no_route", message, "FAILURE_REASON_NO_ROUTE");
  }
  const injected = directory.deps.lightning.failures.next;
  const result = await (payer === undefined
    ? sendFromOutside(order, directory, signal)
    : sendFromNode(order, payer, directory, signal));
  if ("preimage" in result) return result;
  const { code, text = code } = result;
  if (code === injected) {
    throw new PaymentError("injected", `the payment failed as requested, with ${code}`, code);
  }
  const invoice = await findInvoice(order.invoice, directory, signal);
  const explained = await explainInvoice(invoice, directory);
  if (explained !== undefined) throw explained;
  const { graph, directPayments } = directory.deps.lightning;
  const payerKey = payer && (await directory.identify(payer, signal));
  if (graph && payer && payerKey && code !== null && routingCodes.includes(code)) {
    await directory.deps.real?.refresh();
    throw await explainRouting({ ...order, invoice, payer, payerKey, code }, graph, directory);
  }
  if (!graph && !directPayments && code !== null && routingCodes.includes(code)) {
    const message = `no route: a payment needs a channel, and there is no chain; ${directory.deps.chainHint}, or ${directPaymentsHint}`;
    throw new PaymentError("no_route", message, code);
  }
  const hint = isKeysend(order.invoice) && code === rejectedCode ? keysendHint : "";
  throw new PaymentError("rejected", `payment refused: ${text}${hint}`, code);
}

/** lnd's failure reason, or null with the error text if lnd did not start the payment. */
interface Failure {
  readonly code: string | null;
  readonly text?: string;
}

/** Returns the smaller part of a payment in whole satoshis, or 0 if it is sent in one piece. */
export function getSecondPartMsat({ invoice, amountMsat, isSplit }: PaymentOrder): bigint {
  return isSplit && !isKeysend(invoice) ? (amountMsat / 4000n) * 1000n : 0n;
}

async function sendFromOutside(
  order: PaymentOrder,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Settlement | Failure> {
  const { invoice, amountMsat } = order;
  const { lightning } = directory.deps;
  const injected = lightning.failures.take();
  if (injected !== undefined) return { code: injected };
  const payment = {
    decoded: invoice.decoded,
    records: invoice.records && toHexRecords(invoice.records),
    totalMsat: amountMsat,
    blockHeight: lightning.ledger?.chain.tip.height ?? 1,
  };
  const secondMsat = getSecondPartMsat(order);
  const parts = [amountMsat - secondMsat, secondMsat]
    .filter((msat) => msat > 0n)
    .map((msat) => ({ ...payment, amountMsat: msat, htlcIndex: directory.nextHtlcIndex() }));
  const stuck = lightning.failures.stuck;
  const key = { from: "", hash: invoice.decoded.paymentHash.toString("hex") };
  stuck.onStart({ ...key, to: invoice.payeeKey, amountMsat, request: invoice.request });
  try {
    await stuck.waitForRelease(key, signal);
    signal.throwIfAborted();
    if (stuck.get(key)?.state === "rejected") return { code: rejectedCode };
    const [preimage = ""] = await Promise.all(
      parts.map((part) => payFromOutside(lightning, part, signal)),
    );
    return { preimage, feeMsat: 0 };
  } catch (error) {
    const reply = (error as Error).cause as { outcome?: string; detail?: string } | undefined;
    if (reply?.outcome === "lost" || signal.aborted) throw payeeStopped();
    return { code: rejectedCode, text: reply?.detail ?? (error as Error).message };
  } finally {
    stuck.onEnd(key);
  }
}

const toHexRecords = (records: Readonly<Record<string, Buffer>>) =>
  Object.fromEntries(Object.entries(records).map(([type, value]) => [type, value.toString("hex")]));

async function sendFromNode(
  order: PaymentOrder,
  payer: CounterpartyNode,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Settlement | Failure> {
  const { lightning, real } = directory.deps;
  const isInjected = lightning.failures.next !== undefined;
  // A simulated payer takes the failure by itself.
  if (real && isInjected) return { code: lightning.failures.take() ?? null };
  const send = (maxParts: number, maxPartMsat = 0n) =>
    directory.call(payer, signal, async (client, settings): Promise<Settlement | Failure> => {
      const request = {
        ...toRequest(order),
        max_parts: maxParts,
        max_shard_size_msat: String(maxPartMsat),
        no_inflight_updates: true,
      };
      const { ResetMissionControl, SendPaymentV2 } = lnd.router.methods;
      // A peer must not avoid a route because it failed earlier. The app's node is left as it is.
      if (payer.isPeer) await client.unary(ResetMissionControl, {}, settings);
      for await (const payment of client.serverStream(SendPaymentV2, request, settings)) {
        if (payment.status === "FAILED") return { code: String(payment.failure_reason) };
        if (payment.status !== "SUCCEEDED") continue;
        return { preimage: payment.payment_preimage, feeMsat: Number(payment.fee_msat) };
      }
      throw new RpcError("UNAVAILABLE", "the stream ended early");
    });
  try {
    if (getSecondPartMsat(order) > 0n)
      return await send(16, order.amountMsat - getSecondPartMsat(order));
    const result = await send(1);
    // A split payment that finds routes for only some parts hangs for two minutes, so it is tried
    // only if one part fails and several channels together have the liquidity.
    const isUnrouted = "code" in result && result.code === routingCodes[0] && !isInjected;
    return isUnrouted && (await canSplit(order, payer, directory, signal))
      ? await send(16)
      : result;
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    if (
      !["UNAVAILABLE", "CANCELLED"].includes(error.code) &&
      !/shutting down/.test(error.message)
    ) {
      return { code: null, text: `${payer.name} says "${error.message}"` };
    }
    const current = directory.find(payer.name);
    const remedy = current?.isServing === false ? describeOffline(current) : "look up the invoice";
    throw interrupted(
      new PaymentError("payer_offline", `the payer stopped before it replied; ${remedy}`),
    );
  }
}

async function canSplit(
  { invoice, amountMsat }: PaymentOrder,
  payer: CounterpartyNode,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<boolean> {
  const { graph } = directory.deps.lightning;
  const payerKey = await directory.identify(payer, signal);
  if (graph === undefined || payerKey === undefined || isKeysend(invoice)) return false;
  const { payeeKey } = invoice;
  const ends = [payerKey, payeeKey].map((key) => graph.channelsOf(key).length);
  const liquidity = [outboundMsat(graph, payerKey), inboundMsat(graph, payeeKey)];
  return ends.some((count) => count > 1) && liquidity.every((msat) => msat >= amountMsat);
}

function toRequest({ invoice: { request, decoded, records, offer }, amountMsat }: PaymentOrder) {
  const hintedFeeMsat = decoded.routeHints.flat().reduce((sum, hop) => sum + hop.feeBaseMsat, 0);
  const limits = {
    timeout_seconds: 20,
    fee_limit_msat: String(amountMsat + BigInt(1_000_000 + hintedFeeMsat)),
    amp: isAmp(decoded),
  };
  if (decoded.amountMsat === amountMsat && !records) return { ...limits, payment_request: request };
  const amount = { ...limits, amt_msat: String(amountMsat) };
  if (decoded.amountMsat === undefined && !records) return { ...amount, payment_request: request };
  // lnd accepts no amount beside an invoice that has one, so an overpayment spells out its fields,
  // as a keysend and an offer do.
  return {
    ...amount,
    dest: decoded.destination,
    payment_hash: decoded.paymentHash,
    payment_addr: decoded.paymentAddr ?? Buffer.alloc(0),
    final_cltv_delta: decoded.minFinalCltvDelta,
    route_hints: describeRouteHints(decoded.routeHints),
    dest_custom_records: records ?? {},
    ...(offer && { dest_features: offerFeatures }),
  };
}
