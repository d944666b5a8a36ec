import { poll } from "@leaderlab/clock";
import { allowsDirectPayments, readInvoiceState } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import { invalidArgument, readMsat } from "./arguments.ts";
import { keepPayment, requireHtlcSlots } from "./collect-payment.ts";
import type { Payment, PayOptions } from "./counterparty.ts";
import { CounterpartyError, unsupported } from "./errors.ts";
import { checkAmount, explainInvoice, outboundMsat } from "./explain-failure.ts";
import { planKeysend } from "./keysend.ts";
import {
  type CounterpartyDeps,
  type CounterpartyNode,
  type NodeDirectory,
  pollIntervalMs,
} from "./node-directory.ts";
import { planOfferPayment, requireEnabled } from "./pay-offer.ts";
import {
  type FoundInvoice,
  findInvoice,
  type ParsedInvoice,
  parseInvoice,
  readStoredInvoice,
  toIncomingKey,
} from "./read-invoice.ts";
import { findStuckPayments } from "./release-payment.ts";
import { payeeStopped, type Settlement, sendPayment } from "./send-payment.ts";

/** Implements `Counterparty.pay`. `signal` aborts when the operation times out or has ended. */
export async function pay(
  text: string,
  options: PayOptions,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Payment> {
  const { from, wait = false, collect = true } = options;
  const keysend = await planKeysend(text, options, directory, signal);
  const offer = await planOfferPayment(text, options, directory, signal);
  const parsed = keysend ?? offer ?? parseInvoice(text, directory.deps.network());
  const named = from === undefined ? undefined : directory.node("from", from);
  const offeredMsat = readMsat(options, ["satoshis", "amountMsat"], { minMsat: 1 });
  if (typeof wait !== "boolean") throw invalidArgument("wait", wait, "true or false");
  if (typeof collect !== "boolean") throw invalidArgument("collect", collect, "true or false");
  if (wait) {
    // `waitUntilReady` waits for the app's node, and for longer than `waitUntilStarted` does.
    if (named?.isPeer) await named.waitUntilStarted?.(signal);
    await waitUntilReady(parsed, directory, signal);
  }
  const invoice = await findInvoice(parsed, directory, signal);
  if (invoice.offer) await requireEnabled(invoice.offer, invoice.payee, directory, signal);
  const failure = await explainInvoice(invoice, directory);
  if (failure !== undefined) throw failure;
  const amountMsat = checkAmount(invoice, offeredMsat);
  const { payee, decoded } = invoice;
  const payer = await findPayer(named?.name, invoice, amountMsat, directory, signal);
  payer?.requireBackend?.();
  const payerKey = payer && (await directory.identify(payer, signal));
  const { collections } = directory.deps.lightning;
  const key = toIncomingKey(invoice);
  // An earlier payment that was to be kept may have failed after its call had returned.
  if (findStuckPayments(invoice, directory).length === 0) collections.forgetAbandoned(key);
  const order = { invoice, amountMsat, payer, isSplit: !collect };
  if (payerKey !== undefined) requireHtlcSlots(order, payerKey, directory);
  const getsStuck = directory.deps.lightning.failures.stuck.isArmed;
  if (getsStuck && directory.deps.real && !payee?.isPeer)
    throw unsupported("make a payment to your node get stuck");
  if (!collect) keepPayment(invoice, directory, signal);
  // A held payment outlives this operation. A node keeps it in flight on its own, but a payment
  // from outside has to keep waiting until the lab stops.
  const sending = sendPayment(order, directory, payer ? signal : directory.deps.signal);
  sending.catch((error) => {
    const hasFailed = error instanceof CounterpartyError && !error.isInterrupted;
    if (hasFailed) collections.withdraw(key, signal);
  });
  const held = payee?.isServing ? waitUntilHeld(invoice, payee, directory, signal) : undefined;
  // A payment that is stuck or held has no settlement yet, and `pay` does not wait for one.
  const settlement: Settlement | undefined = await Promise.race([
    sending,
    ...(getsStuck ? [waitUntilIgnored(invoice, directory, signal)] : []),
    ...(held ? [held.then((isHeld) => (isHeld ? undefined : sending))] : []),
  ]);
  const isFinal = settlement && (await collections.finish(key));
  return {
    status: settlement ? (isFinal ? "settled" : "released") : "held",
    paymentHash: decoded.paymentHash.toString("hex"),
    preimage: settlement?.preimage ?? null,
    satoshis: Number(amountMsat) / 1000,
    feeMsat: settlement?.feeMsat ?? null,
    memo: decoded.description ?? "",
    from: payer?.name ?? null,
    to: payee?.name ?? null,
  };
}

/** Returns the node that pays. Throws a `CounterpartyError` if the one that was named cannot. */
async function findPayer(
  name: string | undefined,
  invoice: FoundInvoice,
  amountMsat: bigint,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<CounterpartyNode | undefined> {
  if (name !== undefined && name === invoice.payee?.name) {
    const message = `${name} ${invoice.request === "" ? "is the payee" : "created this invoice"}; choose another node to pay it`;
    throw new CounterpartyError("invalid", message);
  }
  // The payer is looked up again, because another node of a cluster may lead by now.
  const payer =
    name === undefined
      ? await choosePayer(invoice, amountMsat, directory, signal)
      : directory.node("from", name);
  if (invoice.offer === undefined || payer?.isPeer !== false) return payer;
  const message = `${payer.name} cannot pay an offer, because real lnd cannot; let a peer pay it`;
  throw new CounterpartyError("invalid", message);
}

async function waitUntilReady(
  invoice: ParsedInvoice,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<void> {
  const predicate = () => isReady(invoice, directory, signal);
  const { deps } = directory;
  if (deps.waitForNodes) return deps.waitForNodes(predicate, signal);
  const isReadyOnceStarted = async () => {
    for (const node of deps.nodes()) await node.waitUntilStarted?.(signal);
    return predicate();
  };
  await poll(deps.timeoutClock, isReadyOnceStarted, {
    timeoutMs: Number.POSITIVE_INFINITY,
    intervalMs: pollIntervalMs,
    signal,
  });
}

/** Whether the app's node serves, and the payee too if it is in this lab. */
async function isReady({ payeeKey }: ParsedInvoice, directory: NodeDirectory, signal: AbortSignal) {
  if (directory.deps.nodes().some(({ isPeer, isServing }) => !isPeer && !isServing)) return false;
  const payee = await directory.findByIdentity(payeeKey, signal);
  if (payee?.isServing === false) return false;
  for (const node of directory.deps.nodes()) {
    if (!node.isServing) continue;
    // SERVER_ACTIVE begins before a node has joined the network, and ends after it has left.
    if (!(await directory.deps.lightning.find((await directory.identify(node, signal)) ?? "")))
      return false;
  }
  return true;
}

/**
 * Implements `Lnd.payInvoice` for the node `name`, and resolves with the preimage once the invoice
 * is settled, however long it is held.
 */
export async function payAndSettle(
  name: string,
  text: string,
  offeredMsat: bigint | undefined,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<string> {
  const invoice = parseInvoice(text, directory.deps.network());
  const amountMsat = checkAmount(invoice, offeredMsat);
  const send = async (payer: CounterpartyNode | undefined) => {
    const { preimage } = await sendPayment({ invoice, amountMsat, payer }, directory, signal);
    await directory.deps.lightning.collections.finish(toIncomingKey(invoice));
    return preimage;
  };
  if (allowsDirectPayments(directory.deps.lightning)) return send(undefined);
  const node = directory.node("name", name);
  if ((await directory.identify(node, signal)) !== invoice.payeeKey) return send(node);
  return send(await choosePayer(invoice, amountMsat, directory, signal));
}

/**
 * Chooses among the nodes other than the payee: running nodes first, then peers, then those that
 * can pay the payee directly, then those with a route, then those with the most to spend.
 */
async function choosePayer(
  invoice: ParsedInvoice,
  amountMsat: bigint,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<CounterpartyNode | undefined> {
  const { payeeKey } = invoice;
  const { graph } = directory.deps.lightning;
  const candidates: { readonly node: CounterpartyNode; readonly rank: readonly number[] }[] = [];
  for (const node of directory.deps.nodes()) {
    const key = (await directory.identify(node, signal)) ?? "";
    if (key === payeeKey) continue;
    // Where no channel is needed, a payment from outside is better than a payer that is down.
    if (!node.isServing && allowsDirectPayments(directory.deps.lightning)) continue;
    const direct = graph ? outboundMsat(graph, key, payeeKey) : 0n;
    const total = graph ? outboundMsat(graph, key) : 0n;
    const canRoute =
      direct >= amountMsat ||
      (graph?.isOnline(key) === true && hasRoute(directory.deps, key, invoice, amountMsat));
    const rank = [node.isServing, node.isPeer, direct >= amountMsat, canRoute, direct > 0n, total];
    candidates.push({ node, rank: rank.map(Number) });
  }
  const compare = (a: readonly number[], b: readonly number[]) =>
    b.map((value, index) => value - (a[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
  return candidates.sort((a, b) => compare(a.rank, b.rank))[0]?.node;
}

/** Whether a node knows a route to the payee, or to where one of the invoice's route hints starts. */
function hasRoute(
  { lightning, real }: CounterpartyDeps,
  from: string,
  invoice: ParsedInvoice,
  amountMsat: bigint,
) {
  const entries = invoice.decoded.routeHints.flatMap(([hop]) => hop?.nodeId.toString("hex") ?? []);
  const order = { from, amountMsat, feeLimitMsat: amountMsat + 1_000_000n, finalExpiry: 0 };
  return [invoice.payeeKey, ...entries].some(
    (to) =>
      to !== from &&
      (real?.canRoute(from, to, amountMsat) ??
        typeof lightning.ledger?.findRoute({ ...order, to }) === "object"),
  );
}

/** Resolves when a stuck payment to an invoice has reached its payee, which ignores it. */
async function waitUntilIgnored(
  invoice: ParsedInvoice,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<undefined> {
  const stuck = directory.deps.lightning.failures.stuck;
  await stuck.until(
    () => findStuckPayments(invoice, directory).some(({ hasArrived }) => hasArrived),
    signal,
  );
  signal.throwIfAborted();
  return undefined;
}

/** Resolves with true when an invoice holds a payment, or with false if it is resolved first. */
export async function waitUntilHeld(
  { decoded }: ParsedInvoice,
  payee: CounterpartyNode,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    if (directory.deps.real?.getPayee(payee.name)) {
      // The peer's own stream does not show what the lab holds for it.
      const hash = decoded.paymentHash.toString("hex");
      const find = () =>
        readStoredInvoice(payee, hash, directory, signal).then(
          ({ state }) => state !== "OPEN" && state,
          // A keysend has no invoice until it arrives.
          (error) => (error.code === "NOT_FOUND" ? undefined : Promise.reject(error)),
        );
      const options = { timeoutMs: Number.POSITIVE_INFINITY, intervalMs: pollIntervalMs, signal };
      return (await poll(directory.deps.timeoutClock, find, options)) === "ACCEPTED";
    }
    return await directory.call(payee, signal, async (client, settings) => {
      const { SubscribeSingleInvoice } = lnd.invoices.methods;
      const request = { r_hash: decoded.paymentHash };
      for await (const invoice of client.serverStream(SubscribeSingleInvoice, request, settings)) {
        const state = readInvoiceState(invoice);
        if (state !== "OPEN") return state === "ACCEPTED";
      }
      throw payeeStopped();
    });
  } catch {
    throw payeeStopped();
  }
}
