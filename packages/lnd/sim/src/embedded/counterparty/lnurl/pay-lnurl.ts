import { readMsat } from "../arguments.ts";
import type { Invoice, Payment, PayOptions } from "../counterparty.ts";
import { PaymentError, rejectOfferOptions } from "../errors.ts";
import { readRange, requireInRange } from "./amount-range.ts";
import {
  badField,
  type LnurlDeps,
  LnurlService,
  parseJson,
  type Reply,
  violation,
} from "./lnurl-service.ts";
import { requireLnurl } from "./parse-lnurl.ts";

/** Gets an invoice from the app, checks it as LUD-06 requires, and pays it. */
export async function payLnurl(
  text: string,
  options: PayOptions,
  deps: LnurlDeps,
): Promise<Payment> {
  const lnurl = requireLnurl(text);
  const offeredMsat = readMsat(options, ["satoshis", "amountMsat"], { minMsat: 1 });
  const service = new LnurlService(lnurl, deps);
  rejectOfferOptions(options);
  const terms = await service.readTerms("payRequest");
  const callBack = service.readCallback(terms);
  const range = readRange(terms, "Sendable", 1);
  const description = readDescription(terms, lnurl.isAddress);
  const fixedMsat = range.min === range.max ? range.min : undefined;
  const amountMsat = requireInRange(offeredMsat ?? fixedMsat, range);
  const invoice = await readInvoice(await callBack({ amount: String(amountMsat) }), deps);
  const invoicedMsat = invoice.satoshis && Math.round(invoice.satoshis * 1000);
  if (invoicedMsat !== amountMsat) {
    const found = invoicedMsat ? `is for ${invoicedMsat} msat` : "has no amount";
    throw violation(`the customer asked for ${amountMsat} msat, but your app's invoice ${found}`);
  }
  const { from, wait, collect } = options;
  return {
    ...(await deps.wallet.pay(invoice.invoice, { from, wait, collect })),
    memo: description,
  };
}

/** Validates the metadata, and returns its description. */
function readDescription(terms: Reply, isAddress: boolean): string {
  const { metadata } = terms;
  const entries = typeof metadata === "string" ? parseJson(metadata) : undefined;
  const isEntry = (entry: unknown) => Array.isArray(entry) && typeof entry[0] === "string";
  if (typeof metadata !== "string" || !Array.isArray(entries) || !entries.every(isEntry))
    throw badField(terms, "metadata", 'a string that holds JSON such as [["text/plain","Tea"]]');
  const list = (type: RegExp) =>
    (entries as [string, unknown][]).filter(([name]) => type.test(name)).map(([, value]) => value);
  const [description, ...others] = list(/^text\/plain$/);
  if (typeof description !== "string" || others.length > 0)
    throw violation('its metadata must have exactly one "text/plain" entry, with a description');
  if (isAddress && list(/^text\/(identifier|email)$/).length === 0) {
    throw violation(
      'the metadata of a Lightning address must have a "text/identifier" or "text/email" entry (LUD-16)',
    );
  }
  return description;
}

async function readInvoice(reply: Reply, { wallet }: LnurlDeps): Promise<Invoice> {
  const { pr } = reply;
  if (typeof pr !== "string" || !/^ln\w+$/i.test(pr))
    throw badField(reply, "pr", "a BOLT 11 invoice from its callback");
  return wallet.lookupInvoice(pr).catch((error: unknown) => {
    if (!(error instanceof PaymentError)) throw error;
    throw violation(`your app sent a bad invoice: ${error.message.replace(/; pass .*/, "")}`);
  });
}
