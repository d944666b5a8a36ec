import {
  type DecodedRequest,
  decodePaymentRequest,
  type EncodedOffer,
  findPayee,
  type InvoiceState,
  networkParams,
  readInvoiceState,
} from "@leaderlab/lnd-lightning";
import { latestRelease, type Network } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import QuickLRU from "quick-lru";
import { invalidArgument } from "./arguments.ts";
import type { Invoice } from "./counterparty.ts";
import { PaymentError } from "./errors.ts";
import { parseLnurl } from "./lnurl/parse-lnurl.ts";
import type { CounterpartyNode, NodeDirectory } from "./node-directory.ts";

/** The feature bit of AMP invoices. */
const ampFeature = 30;

/** A decoded invoice. */
export interface ParsedInvoice {
  /** The payment request, in lower case and without a URI scheme. Empty for a keysend or an offer. */
  readonly request: string;
  readonly decoded: DecodedRequest;
  /** The payee's public key in hex, even if a blinded path or a phantom hides it. */
  readonly payeeKey: string;
  /** The custom records from which the payee creates the invoice of a keysend or an offer. */
  readonly records?: Readonly<Record<string, Buffer>>;
  readonly offer?: EncodedOffer;
}

/** An invoice with what its payee knows about it. */
export interface FoundInvoice extends ParsedInvoice {
  readonly payee: CounterpartyNode | undefined;
  readonly state: Invoice["state"];
  /** The invoice's position at its payee, or 0 if it is unknown. */
  readonly addIndex: number;
}

/** Caches decoded invoices, because decoding verifies a signature and tests poll the same ones. */
const recentInvoices = new QuickLRU<string, ParsedInvoice>({ maxSize: 200 });

/** Decodes an invoice as a user would paste it. Throws a `PaymentError` if it is invalid. */
export function parseInvoice(text: unknown, network: Network): ParsedInvoice {
  if (typeof text !== "string" || text.trim() === "") {
    const { message } = invalidArgument("invoice", text, "a BOLT 11 payment request");
    throw new PaymentError("invalid_invoice", message);
  }
  return recentInvoices.getOrInsertComputed(`${network} ${text}`, () =>
    decodeInvoice(text, network),
  );
}

function decodeInvoice(text: string, network: Network): ParsedInvoice {
  if (parseLnurl(text) !== undefined) {
    const message =
      "this is an LNURL or a Lightning address; pass an invoice, or use pay or redeem";
    throw new PaymentError("invalid_invoice", message);
  }
  if (findOfferText(text) !== undefined) {
    const message = "this is an offer, which only pay takes; pass an invoice";
    throw new PaymentError("invalid_invoice", message);
  }
  const request = unwrap(text, "lightning");
  const { name, requestPrefix: prefix } = networkParams(network);
  try {
    const decoded = decodePaymentRequest(request, { name, prefix }, latestRelease);
    return { request, decoded, payeeKey: findPayee(decoded).pubKey };
  } catch (error) {
    throw new PaymentError(
      "invalid_invoice",
      `this is not a valid ${name} invoice (${(error as Error).message}); pass the whole payment request, which starts with ln${prefix}`,
    );
  }
}

/** Returns the offer in a text as a user would paste it, or undefined if it has none. */
export function findOfferText(text: unknown): string | undefined {
  // A URI that also has an invoice is paid through that.
  if (typeof text !== "string" || /[?&]lightning=(?!lno1)/i.test(text)) return undefined;
  return [unwrap(text, "lno"), unwrap(text, "lightning")].find((part) => part.startsWith("lno1"));
}

/** Removes a URI's scheme. In a `bitcoin:` URI, it takes the value of a parameter. */
function unwrap(text: string, parameter: "lightning" | "lno"): string {
  // Terminals and emails wrap long lines, so whitespace is removed from the middle too.
  const compact = text.replace(/\s+/g, "").toLowerCase();
  const value = new RegExp(`^bitcoin:.*?[?&]${parameter}=([^&]*)`).exec(compact)?.[1];
  return value ?? compact.replace(/^lightning:(\/\/)?/, "");
}

/** Returns whether a payment is a keysend, which cannot be split. */
export function isKeysend({ records, offer }: ParsedInvoice): boolean {
  return records !== undefined && offer === undefined;
}

/** Returns whether an invoice is an AMP invoice, which can be paid many times. */
export function isAmp({ features }: DecodedRequest): boolean {
  return features.includes(ampFeature);
}

/** Returns whether the expiry time that is written in an invoice has passed. */
export function isPastExpiry({ decoded }: ParsedInvoice, { deps }: NodeDirectory): boolean {
  return deps.clock.unixNow() > (decoded.timestampUnix + decoded.expirySeconds) * 1000;
}

/** Identifies the payment to an invoice at its payee. */
export function toIncomingKey({ payeeKey, decoded }: ParsedInvoice) {
  return { to: payeeKey, hash: decoded.paymentHash.toString("hex") };
}

/** The lab's name for each state of an invoice. */
export const stateNames = {
  OPEN: "open",
  ACCEPTED: "held",
  PENDING_SETTLE: "released",
  SETTLED: "settled",
  CANCELED: "canceled",
} as const satisfies Record<InvoiceState, Invoice["state"]>;

/** Converts an invoice from LookupInvoice to the counterparty's state name. */
export function describeState(stored: lnd.Invoice, { deps }: NodeDirectory): Invoice["state"] {
  // A real lnd may be newer than leaderlab.
  const state: Invoice["state"] = stateNames[readInvoiceState(stored)] ?? "unknown";
  const expiresAtMs = (Number(stored.creation_date) + Number(stored.expiry)) * 1000;
  const hasExpired = !stored.preimage_released && deps.clock.unixNow() >= expiresAtMs;
  return state === "canceled" && hasExpired ? "expired" : state;
}

/** Looks an invoice up at a node. */
export async function readStoredInvoice(
  node: CounterpartyNode,
  hash: string,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<lnd.Invoice> {
  const request = { r_hash: Buffer.from(hash, "hex") };
  const invoice = await directory.call(node, signal, (client, settings) =>
    client.unary(lnd.lightning.methods.LookupInvoice, request, settings),
  );
  return directory.deps.real?.getPayee(node.name)?.amend(invoice) ?? invoice;
}

/** Asks an invoice's payee for its state. If it is about to be collected, waits for that. */
export async function findInvoice(
  parsed: ParsedInvoice,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<FoundInvoice> {
  const payee = await directory.findByIdentity(parsed.payeeKey, signal);
  const unknown = { ...parsed, payee, state: "unknown", addIndex: 0 } as const;
  if (payee === undefined || !payee.isServing) return unknown;
  try {
    const key = toIncomingKey(parsed);
    let stored = await readStoredInvoice(payee, key.hash, directory, signal);
    if (readInvoiceState(stored) === "PENDING_SETTLE") {
      await directory.deps.lightning.collections.finish(key);
      stored = await readStoredInvoice(payee, key.hash, directory, signal);
    }
    return {
      ...unknown,
      state: describeState(stored, directory),
      addIndex: Number(stored.add_index),
    };
  } catch (error) {
    if (error instanceof RpcError && !signal.aborted) return unknown;
    throw error;
  }
}

/** Converts an invoice to the counterparty's result. */
export function describeInvoice({ request, decoded, payee, state }: FoundInvoice): Invoice {
  return {
    invoice: request,
    paymentHash: decoded.paymentHash.toString("hex"),
    satoshis: decoded.amountMsat === undefined ? null : Number(decoded.amountMsat) / 1000,
    memo: decoded.description ?? "",
    descriptionHash: decoded.descriptionHash?.toString("hex") ?? null,
    payee: payee?.name ?? null,
    state,
  };
}
