/** Finds and releases the payments that `failNextPayment("stuck")` keeps in flight. */
import type { StuckPayment } from "@leaderlab/ledger";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { Invoice } from "./counterparty.ts";
import type { CounterpartyNode, NodeDirectory } from "./node-directory.ts";
import type { ParsedInvoice } from "./read-invoice.ts";

/** Returns the SHA-256 hash in `text`, or undefined if it is anything else. */
export function readHash(text: unknown): string | undefined {
  return /^\s*([\da-f]{64})\s*$/i.exec(String(text))?.[1]?.toLowerCase();
}

/** Returns the stuck payments to an invoice. An AMP payment has a hash of its own. */
export function findStuckPayments(
  { request, decoded }: ParsedInvoice,
  directory: NodeDirectory,
): readonly StuckPayment[] {
  const hash = decoded.paymentHash.toString("hex");
  const payments = directory.deps.lightning.failures.stuck.list();
  return payments.filter(
    (payment) => payment.hash === hash || (request !== "" && payment.request === request),
  );
}

/** If the next payment is to get stuck, waits until it has started. */
export async function waitUntilStuck(directory: NodeDirectory, signal: AbortSignal): Promise<void> {
  const stuck = directory.deps.lightning.failures.stuck;
  await stuck.until(() => !stuck.isArmed, signal);
}

/**
 * Releases stuck payments, and resolves when they have ended or the signal aborts. Rejects with a
 * `CounterpartyError` if a payer or a payee is offline.
 */
export async function releasePayments(
  payments: readonly StuckPayment[],
  state: "delivered" | "rejected",
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<void> {
  const stuck = directory.deps.lightning.failures.stuck;
  for (const key of payments.flatMap(({ from, to }) => [from, to])) {
    const node = await directory.findByIdentity(key, signal);
    if (node?.isServing === false) await directory.requireOnline(node, signal);
  }
  for (const payment of payments) stuck.release(payment, state);
  await directory.deps.lightning.save?.();
  await stuck.until(() => payments.every((payment) => !stuck.get(payment)), signal);
}

/** Describes a payment without an invoice, such as a keysend, after it has ended. */
export async function describeSpontaneous(
  { hash, from, to, amountMsat }: StuckPayment,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Invoice> {
  const payer = await directory.findByIdentity(from, signal);
  const isSettled = payer !== undefined && (await hasSucceeded(payer, hash, directory, signal));
  return {
    invoice: "",
    paymentHash: hash,
    satoshis: Number(amountMsat) / 1000,
    memo: "",
    descriptionHash: null,
    payee: (await directory.findByIdentity(to, signal))?.name ?? null,
    state: isSettled ? "settled" : "canceled",
  };
}

function hasSucceeded(
  payer: CounterpartyNode,
  hash: string,
  directory: NodeDirectory,
  signal: AbortSignal,
) {
  return directory.call(payer, signal, async (client, settings) => {
    const request = { payment_hash: Buffer.from(hash, "hex"), no_inflight_updates: true };
    const { TrackPaymentV2 } = lnd.router.methods;
    for await (const { status } of client.serverStream(TrackPaymentV2, request, settings))
      return status === "SUCCEEDED";
    throw new RpcError("UNAVAILABLE", "the stream ended early");
  });
}
