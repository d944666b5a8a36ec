/** Finds the actual cause of a failed payment, which lnd hides from the payer. */
import type { Channel } from "@leaderlab/ledger";
import type { ChannelGraph } from "@leaderlab/lnd-lightning";
import { PaymentError } from "./errors.ts";
import { type CounterpartyNode, describeOffline, type NodeDirectory } from "./node-directory.ts";
import { type FoundInvoice, isAmp, isPastExpiry, type ParsedInvoice } from "./read-invoice.ts";

/** What lnd reports whenever the payee rejects a payment. */
export const rejectedCode = "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS";

/** The other way to pay in a lab that requires channels and has none. */
export const directPaymentsHint = "start with --direct-payments (directPayments: true)";

const expiredText = "payment refused: the invoice has expired; create a new one";

const formatSat = (msat: bigint) => `${String(msat / 1000n).replace(/\B(?=(\d{3})+$)/g, ",")} sat`;

/** Throws a `PaymentError` if `amountMsat` cannot pay the invoice. Returns the amount to send. */
export function checkAmount(
  { decoded, offer }: ParsedInvoice,
  amountMsat: bigint | undefined,
): bigint {
  const subject = offer ? "offer" : "invoice";
  const amount = amountMsat ?? decoded.amountMsat ?? 0n;
  if (decoded.amountMsat !== undefined && amount < decoded.amountMsat) {
    const [offered, wanted] = [amount, decoded.amountMsat].map((msat) =>
      msat % 1000n === 0n ? formatSat(msat) : `${msat} msat`,
    );
    const message = `payment refused: ${offered} is less than the ${subject}'s ${wanted}; omit the amount to pay in full`;
    throw new PaymentError("amount_too_low", message, rejectedCode);
  }
  if (amount > 0n) return amount;
  throw new PaymentError("no_amount", `the ${subject} has no amount; pass the amount to pay`);
}

/** Returns the error if the invoice's state or its payee rules out a payment. */
export async function explainInvoice(
  invoice: FoundInvoice,
  directory: NodeDirectory,
): Promise<PaymentError | undefined> {
  const { state, payee, payeeKey } = invoice;
  if (state === "settled" && !isAmp(invoice.decoded)) {
    const message = "payment refused: the invoice is already paid; create a new one";
    return new PaymentError("already_paid", message, rejectedCode);
  }
  if (state === "held") {
    const message = "payment refused: the invoice already holds a payment; settle or cancel it";
    return new PaymentError("in_flight", message, rejectedCode);
  }
  if (state === "released") {
    const message =
      "payment refused: the invoice is paid, and waits for that payment to be collected; create a new one";
    return new PaymentError("already_paid", message, rejectedCode);
  }
  if (isPastExpiry(invoice, directory)) return new PaymentError("expired", expiredText);
  if (state === "expired") return new PaymentError("expired", expiredText, rejectedCode);
  if (state === "canceled") {
    const message = "payment refused: the invoice was canceled; create a new one";
    return new PaymentError("canceled", message, rejectedCode);
  }
  if (await directory.deps.lightning.find(payeeKey)) return undefined;
  const code = "FAILURE_REASON_NO_ROUTE";
  if (payee !== undefined) {
    return new PaymentError(
      "payee_offline",
      `cannot reach the payee: ${describeOffline(payee)}`,
      code,
    );
  }
  const offline = directory.deps.nodes().filter(({ isServing }) => !isServing);
  const { ledger } = directory.deps.lightning;
  if (ledger ? ledger.nodeOf(payeeKey) === undefined : offline.length === 0) {
    const message = `no route: the payee ${payeeKey.slice(0, 12)}… is not on this network; use an invoice from one of this lab's nodes`;
    return new PaymentError("no_route", message, code);
  }
  const remedy = offline.map(describeOffline).join("; ") || "start it and try again";
  const message = `the payee is offline or not on this network; ${remedy}`;
  return new PaymentError("payee_offline", message, code);
}

const activeChannels = (graph: ChannelGraph, identity: string): readonly Channel[] =>
  graph.channelsOf(identity).filter(({ isActive }) => isActive);

const sum = (channels: readonly Channel[], amount: (channel: Channel) => bigint): bigint =>
  channels.reduce((total, channel) => total + amount(channel), 0n);

/** Returns how much a node can send over its active channels, or only over those with `peer`. */
export function outboundMsat(graph: ChannelGraph, identity: string, peer?: string): bigint {
  const channels = activeChannels(graph, identity).filter((channel) =>
    channel.has(peer ?? identity),
  );
  return sum(channels, (channel) => channel.spendableOf(identity));
}

/** Returns how much a node can receive over its active channels. */
export function inboundMsat(graph: ChannelGraph, identity: string): bigint {
  return sum(activeChannels(graph, identity), (channel) =>
    channel.spendableOf(channel.peerOf(identity)),
  );
}

/** A payment for which the payer found no route. */
export interface UnroutedPayment {
  readonly invoice: FoundInvoice;
  readonly payer: CounterpartyNode;
  readonly payerKey: string;
  readonly amountMsat: bigint;
  /** lnd's failure reason. */
  readonly code: string;
}

/** Explains a routing failure from the balances of the channels. */
export async function explainRouting(
  payment: UnroutedPayment,
  graph: ChannelGraph,
  directory: NodeDirectory,
): Promise<PaymentError> {
  const { invoice, payer, payerKey, amountMsat, code } = payment;
  const [from, to] = [payer.name, invoice.payee?.name ?? "the payee"];
  // If the payer is the payee's only neighbour, the payer's other channels cannot help.
  const lastHops = activeChannels(graph, invoice.payeeKey);
  const isOnlyNeighbour = lastHops.length > 0 && lastHops.every((channel) => channel.has(payerKey));
  const channels = isOnlyNeighbour ? lastHops : activeChannels(graph, payerKey);
  const spendable = sum(channels, (channel) => channel.spendableOf(payerKey));
  if (
    spendable < amountMsat &&
    sum(channels, (channel) => channel.bandwidthOf(payerKey)) >= amountMsat
  ) {
    const message = `no route: the limit on value in flight lets ${from} send only ${formatSat(spendable)} now; pay less, or open a channel from ${from} to ${to}`;
    return new PaymentError("no_route", message, code);
  }
  if (channels.length > 0 && spendable < amountMsat) {
    const balance = sum(channels, (channel) => channel.balanceOf(payerKey));
    const reserve = sum(channels, (channel) => channel.limitsOf(payerKey).reserve * 1000n);
    const message = `insufficient balance: ${from} can send at most ${formatSat(spendable)}, because it has ${formatSat(balance)} in ${channels.length === 1 ? "the channel" : "its channels"} and must keep ${formatSat(reserve)} as the channel reserve; pay less, or open a channel from ${from} to ${to}`;
    return new PaymentError("insufficient_balance", message, code);
  }
  if (channels.length > 0 && amountMsat < 1000n) {
    const message = `no route: ${amountMsat} msat is less than the 1,000 msat that lnd's channels require by default; pay at least 1 sat`;
    return new PaymentError("no_route", message, code);
  }
  const offline: CounterpartyNode[] = [];
  for (const node of directory.deps.nodes()) {
    const hasJoined =
      node.pubkey === undefined || (await directory.deps.lightning.find(node.pubkey));
    if (!node.isServing || !hasJoined) offline.push(node);
  }
  const hasPending = [payerKey, invoice.payeeKey].some((key) =>
    graph.channelsOf(key).some(({ status }) => status === "pending"),
  );
  const remedy = [
    ...offline.map((node) => (node.findProblem ? describeOffline(node) : `start ${node.name}`)),
    ...(hasPending ? ["mine 6 blocks to confirm the pending channel"] : []),
    `open a channel from ${from} to ${to} (leaderlab open-channel, or openChannel in a test)`,
    ...(graph.channels.length === 0 ? [directPaymentsHint] : []),
  ].join(", or ");
  const inbound = inboundMsat(graph, invoice.payeeKey);
  const cause =
    channels.length === 0
      ? `${from} has no active channel`
      : inbound < amountMsat
        ? `${to} can receive at most ${formatSat(inbound)} after the channel reserves`
        : `no path from ${from} to ${to} can carry ${formatSat(amountMsat)} plus fees`;
  return new PaymentError("no_route", `no route: ${cause}; ${remedy}`, code);
}
