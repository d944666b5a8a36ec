/** Payments without an invoice: those that the counterparty sends, and those that a node holds. */

import { keysendType, minCustomType, readInvoiceState } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { invalidArgument } from "./arguments.ts";
import type { Invoice, PayOptions } from "./counterparty.ts";
import { derivePayment } from "./derive-payment.ts";
import { CounterpartyError, onlyForKeysend, PaymentError } from "./errors.ts";
import { describeOffline, type NodeDirectory } from "./node-directory.ts";
import { type ParsedInvoice, stateNames } from "./read-invoice.ts";

/** What fits into an onion of 1300 bytes beside the preimage and the rest of the last hop's payload. */
const maxRecordBytes = 1200;
/** The least that a custom record's type and length take. */
const recordHeaderBytes = 6;

/**
 * If `target` is a node's name or public key, returns the invoice that a keysend to it stands for.
 * Otherwise returns undefined.
 */
export async function planKeysend(
  target: unknown,
  { customRecords, satoshis, amountMsat, wait }: PayOptions,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<ParsedInvoice | undefined> {
  const text = typeof target === "string" ? target.trim() : "";
  const node = directory.find(text);
  if (node === undefined && !/^0[23][\da-f]{64}$/i.test(text)) {
    if (customRecords !== undefined) throw onlyForKeysend();
    return undefined;
  }
  const records = readRecords(customRecords ?? {});
  if ((satoshis ?? amountMsat) === undefined)
    throw new PaymentError("no_amount", "a keysend has no invoice; pass the amount to pay");
  if (wait && node?.pubkey === undefined) await node?.waitUntilStarted?.(signal);
  let payeeKey = text.toLowerCase();
  if (node !== undefined) {
    payeeKey = (await directory.identify(directory.node("node", text), signal)) ?? "";
    if (payeeKey === "")
      throw new PaymentError("payee_offline", `cannot reach the payee: ${describeOffline(node)}`);
  }
  const { invoice, preimage } = await derivePayment(payeeKey, directory, signal);
  return { ...invoice, records: { ...records, [keysendType]: preimage } };
}

function readRecords(records: unknown): Record<string, Buffer> {
  if (Object.prototype.toString.call(records) !== "[object Object]")
    throw invalidArgument("customRecords", records, 'an object such as { 696969: "alice" }');
  const entries = Object.entries(records as object).map(([type, value]) => {
    const isCustom = /^[1-9]\d*$/.test(type) && BigInt(type) >= minCustomType;
    if (!isCustom || BigInt(type) >= 2n ** 64n || type === keysendType) {
      const expected = `a 64-bit number from ${minCustomType}, other than that of the preimage`;
      throw invalidArgument("a custom record's type", type, expected);
    }
    if (typeof value === "string") return [type, Buffer.from(value)] as const;
    if (ArrayBuffer.isView(value))
      return [type, Buffer.from(value.buffer, value.byteOffset, value.byteLength)] as const;
    throw invalidArgument(`the custom record ${type}`, value, "text or bytes");
  });
  const size = entries.reduce((sum, [, value]) => sum + recordHeaderBytes + value.length, 0);
  if (size <= maxRecordBytes) return Object.fromEntries(entries);
  const message = `the custom records take ${size} bytes, and a payment can carry only about ${maxRecordBytes}; shorten them`;
  throw new CounterpartyError("invalid", message);
}

/** Settles or cancels a keysend that a node holds because of `--keysend-hold-time`. */
export async function resolveHeldKeysend(
  verb: "settle" | "cancel",
  paymentHash: string,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<Invoice> {
  const { CancelInvoice, SettleInvoice } = lnd.invoices.methods;
  const hash = Buffer.from(paymentHash, "hex");
  const state = verb === "settle" ? "settled" : "canceled";
  const nodes = directory.deps.nodes().filter(({ isServing }) => isServing);
  // Peers come first, because a cluster that has lost its database would not answer.
  for (const node of nodes.toSorted((a, b) => Number(b.isPeer) - Number(a.isPeer))) {
    const found = await directory.call(node, signal, async (client, settings) => {
      const invoice = await client
        .unary(lnd.lightning.methods.LookupInvoice, { r_hash: hash }, settings)
        .catch((error: unknown) => {
          if (!(error instanceof RpcError) || signal.aborted) throw error;
        });
      if (!invoice?.is_keysend) return undefined;
      const current = stateNames[readInvoiceState(invoice)];
      if (current === state || (verb === "settle" && current === "released")) return invoice;
      if (current !== "held")
        throw new CounterpartyError("conflict", `cannot ${verb} the keysend: it is ${current}`);
      await (verb === "settle"
        ? client.unary(SettleInvoice, { preimage: invoice.r_preimage }, settings)
        : client.unary(CancelInvoice, { payment_hash: hash }, settings));
      return invoice;
    });
    if (found === undefined) continue;
    const to = (await directory.identify(node, signal)) ?? "";
    const isFinal = await directory.deps.lightning.collections.finish({ to, hash: paymentHash });
    const satoshis = Number(found.value_msat) / 1000;
    const blank = { invoice: "", memo: "", descriptionHash: null };
    return {
      ...blank,
      paymentHash,
      satoshis,
      payee: node.name,
      state: isFinal ? state : "released",
    };
  }
  const message = "no stuck payment or held keysend has this hash; pass the invoice instead";
  throw new CounterpartyError("notFound", message);
}
