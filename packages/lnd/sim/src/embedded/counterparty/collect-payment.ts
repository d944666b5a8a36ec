/** Keeps payments in the released stage of lnd 0.22, and ends them. */
import { poll } from "@leaderlab/clock";
import { type Collected, invoiceStates, readInvoiceState } from "@leaderlab/lnd-lightning";
import type * as lnd from "@leaderlab/proto/lnd";
import { invalidArgument } from "./arguments.ts";
import type { CollectedInvoice } from "./counterparty.ts";
import { CounterpartyError, unsupported } from "./errors.ts";
import { type CounterpartyNode, type NodeDirectory, pollIntervalMs } from "./node-directory.ts";
import {
  describeState,
  type FoundInvoice,
  isAmp,
  parseInvoice,
  readStoredInvoice,
  toIncomingKey,
} from "./read-invoice.ts";
import { readHash } from "./release-payment.ts";
import { getSecondPartMsat, type PaymentOrder } from "./send-payment.ts";

/** How many payments may be kept at once. */
const maxKeptPayments = 10_000;

const conflict = (message: string) => new CounterpartyError("conflict", message);

/** Keeps the next payment to an invoice released. Throws a `CounterpartyError` if it cannot be. */
export function keepPayment(
  invoice: FoundInvoice,
  directory: NodeDirectory,
  signal: AbortSignal,
): void {
  const { collections } = directory.deps.lightning;
  const key = toIncomingKey(invoice);
  if (invoice.payee === undefined)
    throw conflict("only a payment to one of this lab's nodes can be kept released");
  if (directory.deps.real && !collections.canKeep(key))
    throw unsupported(
      "keep this payment released",
      "Its payee must be your node, on 0.22 or newer.",
    );
  if (!collections.canKeep(key)) {
    throw conflict(
      `${invoice.payee.name} runs an lnd before 0.22, which settles an invoice as it releases the preimage; start it with --lnd-version 0.22 (lndVersion: "0.22")`,
    );
  }
  if (isAmp(invoice.decoded))
    throw conflict("lnd settles an AMP payment as it releases the preimage; use another invoice");
  if (collections.listKept().length >= maxKeptPayments)
    throw conflict(`${maxKeptPayments} payments are kept released already; collect some first`);
  collections.claim(key, signal);
}

/**
 * Throws a `CounterpartyError` if kept payments leave too few HTLC slots in the payee's channels.
 * lnd would send the parts that fit, and wait for minutes.
 */
export function requireHtlcSlots(
  order: PaymentOrder,
  payerKey: string,
  { deps }: NodeDirectory,
): void {
  const { ledger, collections } = deps.lightning;
  const { to, hash } = toIncomingKey(order.invoice);
  const kept = collections.listKept().filter((each) => each.to === to && each.hash !== hash);
  if (ledger === undefined || kept.length === 0) return;
  const canRoute = ledger.channelsOf(payerKey).some((each) => each.isActive && !each.has(to));
  const channels = ledger
    .channelsOf(to)
    .filter((channel) => channel.isActive && (canRoute || channel.has(payerKey)));
  // A payment that is starting takes up to two slots, which may not be in a channel yet.
  const starting = new Set(kept.flatMap((each) => (collections.isStarting(each) ? each.hash : [])));
  let free = -2 * starting.size;
  for (const channel of channels) {
    const peer = channel.peerOf(to);
    const taken = channel.htlcs.filter((htlc) => htlc.from === peer && !starting.has(htlc.hash));
    free += channel.limitsOf(peer).maxHtlcs - taken.length;
  }
  if (channels.length === 0 || free >= (getSecondPartMsat(order) > 0n ? 2 : 1)) return;
  throw conflict(
    `the payee's channels have no room for this payment's HTLCs, because ${kept.length} payments are kept released; collect some first`,
  );
}

/** Implements `Counterparty.collectPayment`. */
export async function collectPayment(
  text: string,
  outcome: Collected,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<CollectedInvoice> {
  if (!["all", "part", "none"].includes(outcome))
    throw invalidArgument("outcome", outcome, "all, part or none");
  const { lightning, timeoutClock, real } = directory.deps;
  if (real && outcome !== "all") throw unsupported("lose a payment after its release");
  const hash = readHash(text) ?? toIncomingKey(parseInvoice(text, directory.deps.network())).hash;
  const kept = lightning.collections
    .listKept()
    .find((each) => each.hash === hash && !each.isTemporary);
  const payee = kept && (await directory.findByIdentity(kept.to, signal));
  if (kept === undefined || payee === undefined) {
    const message =
      "no payment to this invoice is kept released; on lnd 0.22 or newer, pay it with --no-collect (collect: false) first";
    throw new CounterpartyError("notFound", message);
  }
  if (kept.outcome !== undefined && payee.isServing && !lightning.collections.canKeep(kept)) {
    throw conflict(
      `${payee.name} runs an lnd before 0.22, which has collected the payment, but cannot read its invoice; let a node with 0.22 lead`,
    );
  }
  const waitFor = async (trait: "isReleased" | "isFinal") => {
    let stored!: lnd.Invoice;
    const isDone = async () => {
      const node = await directory.requireOnline(payee, signal);
      stored = await readStoredInvoice(node, hash, directory, signal);
      const traits = invoiceStates[readInvoiceState(stored)];
      return traits[trait] || traits.isFinal;
    };
    const timeoutMs = Number.POSITIVE_INFINITY;
    await poll(timeoutClock, isDone, { timeoutMs, intervalMs: pollIntervalMs, signal });
    return stored;
  };
  // The app may have yet to settle its hold invoice.
  const stored = await waitFor("isReleased");
  if (!stored.preimage_released)
    throw conflict("cannot collect the payment: its invoice was canceled before it was released");
  const current = lightning.collections.getKept(kept);
  if (current === undefined || (current.outcome ?? outcome) !== outcome)
    throw conflict(
      "cannot collect the payment: its outcome is already decided; look up its invoice",
    );
  checkHtlcs(stored, outcome, kept.to, directory);
  lightning.collections.decide(kept, outcome);
  await lightning.collections.finish(kept);
  return describeCollected(await waitFor("isFinal"), payee, directory);
}

function checkHtlcs(
  stored: lnd.Invoice,
  outcome: Collected,
  node: string,
  { deps }: NodeDirectory,
) {
  const htlcs = stored.htlcs.filter(({ resolve_time }) => Number(resolve_time) === 0);
  const isOnChain = htlcs.some(({ chan_id: channelId, htlc_index }) =>
    deps.lightning.ledger?.released.isOnChain({ node, channelId, htlcIndex: Number(htlc_index) }),
  );
  if (isOnChain)
    throw conflict("cannot collect the payment: its channel is closed; mine until it is swept");
  if (outcome === "part" && htlcs.length < 2) {
    throw conflict(
      "cannot collect a part of a payment that has only one HTLC, such as a keysend or a tiny amount; choose all or none",
    );
  }
}

function describeCollected(
  stored: lnd.Invoice,
  payee: CounterpartyNode,
  directory: NodeDirectory,
): CollectedInvoice {
  return {
    invoice: stored.payment_request,
    paymentHash: stored.r_hash.toString("hex"),
    satoshis: Number(stored.value_msat) / 1000 || null,
    memo: stored.memo,
    descriptionHash: stored.description_hash.toString("hex") || null,
    payee: payee.name,
    state: describeState(stored, directory),
    // After a release, this is the sum of the settled HTLCs.
    collectedSatoshis: Number(stored.amt_paid_msat) / 1000,
  };
}
