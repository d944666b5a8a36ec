import type { Invoice } from "@leaderlab/lnd-sim";
import { useCallback, useLayoutEffect, useState } from "preact/hooks";
import { withDisplayNames } from "../../../src/develop/display-names.ts";
import { findInvoice } from "../../../src/develop/follow-payment.ts";
import { parseSatoshis } from "../../../src/develop/parse-satoshis.ts";
import { type ApiError, request } from "../../runs/lab-api.ts";
import { useFields } from "../../ui/use-fields.ts";
import { useLatest } from "../../ui/use-latest.ts";
import { useLab } from "../use-lab.ts";
import { usePayInvoice } from "../use-pay-invoice.ts";

/** Shorter text cannot be an invoice, so it is not decoded while the user types. */
const minInvoiceLength = 100;

/** Holds an invoice as it is typed, decodes it, and has the commands that pay or expire it. */
export function usePayment(initialInvoice: string) {
  const lab = useLab();
  const payInvoice = usePayInvoice();
  const [{ invoice, amount }, bind] = useFields({ invoice: initialInvoice, amount: "" });
  const [decoded, setDecoded] = useState<Invoice>();
  const [attempt, setAttempt] = useState<{
    satoshis?: number | undefined;
    preimage?: string | null;
  }>({});
  /** Text that is no invoice, such as a node's name, but which the lab can pay if given an amount. */
  const [amountless, setAmountless] = useState<string>();
  const needsAmount = decoded?.satoshis === null || amountless === invoice;
  const typed = useLatest(invoice);
  const decode = useCallback(async () => {
    if (invoice.length < minInvoiceLength) return;
    // Paying reports what is wrong with an invoice that cannot be decoded.
    const result = await request<Invoice>("invoices/lookup", { invoice }).catch(() => undefined);
    if (invoice === typed.current) setDecoded(result);
  }, [invoice, typed]);
  useLayoutEffect(() => {
    setDecoded(undefined);
    void decode();
  }, [decode]);

  const pay = async (from: string) => {
    if (invoice.trim() === "") throw new RangeError("Paste the invoice that you want to pay.");
    const satoshis = needsAmount ? parseSatoshis(amount) : undefined;
    if (needsAmount && !satoshis)
      throw new RangeError(
        `This ${decoded ? "invoice" : "payment"} has no amount. Enter how much to pay.`,
      );
    setAttempt({ satoshis });
    const body = { invoice, from: from || undefined, satoshis };
    const { payment, report } = await payInvoice(body)
      .catch((error: ApiError) => {
        if (error.reason !== "no_amount") throw error;
        setAmountless(invoice);
        throw new RangeError("Enter the amount to pay.");
      })
      .finally(decode);
    setAttempt({ preimage: payment?.preimage ?? null });
    return report;
  };
  const expire = async () => {
    setAttempt({});
    setDecoded(await request<Invoice>("invoices/expire", { invoice }));
    return "The invoice has expired.";
  };
  const satoshis = attempt.satoshis ?? decoded?.satoshis ?? 0;
  return {
    bind,
    decoded: decoded && {
      ...withDisplayNames(decoded, lab.connections),
      state: findInvoice(lab, invoice)?.state ?? decoded.state,
    },
    needsAmount,
    satoshis,
    preimage: attempt.preimage,
    pay,
    expire,
  };
}
