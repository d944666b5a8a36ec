import { LinkedAbortController, poll } from "@leaderlab/clock";
import { maxDescriptionBytes, readMsat } from "../arguments.ts";
import type { Counterparty, Invoice } from "../counterparty.ts";
import { PaymentError } from "../errors.ts";
import { readRange, requireInRange } from "./amount-range.ts";
import { badField, type LnurlDeps, LnurlService, lnurlTimeoutMs } from "./lnurl-service.ts";
import { requireLnurl } from "./parse-lnurl.ts";

type RedeemOptions = NonNullable<Parameters<Counterparty["redeem"]>[1]>;

/** Implements `Counterparty.redeem`, as LUD-03 describes it. */
export async function redeemLnurl(
  text: string,
  options: RedeemOptions,
  deps: LnurlDeps,
): Promise<Invoice> {
  const lnurl = requireLnurl(text);
  const wantedMsat = readMsat(options, ["satoshis", "amountMsat"], { minMsat: 1 });
  const service = new LnurlService(lnurl, deps);
  const terms = await service.readTerms("withdrawRequest");
  const callBack = service.readCallback(terms);
  const range = readRange(terms, "Withdrawable", 0);
  const { k1, defaultDescription = "" } = terms;
  if (typeof k1 !== "string") throw badField(terms, "k1", "a string");
  if (typeof defaultDescription !== "string")
    throw badField(terms, "defaultDescription", "a string");
  if (range.max === 0n)
    throw new PaymentError("lnurl_refused", "the LNURL has nothing left to withdraw");
  const created = await deps.wallet.createInvoice({
    ...options,
    satoshis: undefined,
    amountMsat: requireInRange(wantedMsat ?? range.max, range),
    memo: options.memo ?? shortenDescription(defaultDescription),
  });
  const done = new LinkedAbortController(deps.signal);
  const waitFor = (isDone: (state: Invoice["state"]) => boolean, timeoutMs: number) => {
    const find = async () => {
      const invoice = await deps.wallet.lookupInvoice(created.invoice);
      return isDone(invoice.state) && invoice;
    };
    return poll(deps.clock, find, { timeoutMs, maxIntervalMs: 250, signal: done.signal });
  };
  const submit = async () => {
    const reply = await callBack({ k1, pr: created.invoice }, done.signal);
    if (reply["status"] !== "OK")
      throw badField(reply, "status", '"OK" or "ERROR" from its callback');
  };
  try {
    // Many apps reply only when their payment has ended, which a held one does not.
    const holds = options.outcome === "hold";
    const held = holds ? [waitFor((state) => state === "held", Number.POSITIVE_INFINITY)] : [];
    await Promise.race([submit(), ...held]).catch(async (error: unknown) => {
      throw await addPayout(error, created, deps);
    });
    // No payment can change this invoice, which lnd may have deleted when it was canceled.
    if (options.outcome === "fail") return created;
    const invoice = await waitFor((state) => !["open", "unknown"].includes(state), lnurlTimeoutMs);
    if (invoice !== undefined && invoice.state !== "expired") return invoice;
    const when = invoice ? "before the invoice expired" : `within ${lnurlTimeoutMs / 1000} s`;
    const message = `your app accepted the withdrawal, but did not pay ${when}; look for its payment with calls --failed`;
    throw new PaymentError("lnurl_unpaid", message);
  } finally {
    done.abort();
  }
}

/** LUD-03 sets no limit, so a wallet keeps as many whole characters as fit. */
function shortenDescription(text: string): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(maxDescriptionBytes));
  return text.slice(0, read);
}

/** A refusal is no refusal if the app has paid, and a test that expects one must not pass. */
async function addPayout(error: unknown, { invoice }: Invoice, { wallet }: LnurlDeps) {
  if (!(error instanceof PaymentError)) return error;
  const { state } = await wallet.lookupInvoice(invoice);
  if (state !== "settled" && state !== "held") return error;
  const reason = error.reason === "lnurl_refused" ? "lnurl_invalid" : error.reason;
  return new PaymentError(reason, `your app paid the withdrawal, but ${error.message}`);
}
