import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { Payment } from "@leaderlab/lnd-sim";

const maxMemoLength = 48;

/** Formats a duration with one unit, such as `4 ms` or `3 min`. */
export function formatElapsed(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`;
  if (ms < 60_000) return `${Math.floor(ms / 1000)} s`;
  if (ms < 7_200_000) return `${Math.floor(ms / 60_000)} min`;
  const hours = Math.floor(ms / 3_600_000);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
}

/** Formats how long ago something happened. */
export function formatAge(ms: number): string {
  return ms < 1000 ? "now" : `${formatElapsed(ms)} ago`;
}

/**
 * Puts a memo on one line and in quotes, and shortens a long one between two characters. It drops
 * bidirectional controls, which would also reverse the text after the memo.
 */
export function quoteMemo(memo: string): string {
  const line = memo
    .replaceAll(/\p{Bidi_Control}/gu, "")
    .replaceAll(/\s+/g, " ")
    .trim();
  if (line.length <= maxMemoLength) return `“${line}”`;
  const end = new Intl.Segmenter().segment(line).containing(maxMemoLength - 1)?.index;
  return `“${line.slice(0, end).trimEnd()}…”`;
}

/** Describes an invoice's amount and memo, as in `2,100 sat for “Order 1042”`. */
export function describeTerms({
  satoshis,
  memo,
}: {
  readonly satoshis: number | null;
  readonly memo: string;
}): string {
  const amount = satoshis === null ? "any amount" : `${formatSatoshis(satoshis)} sat`;
  return memo === "" ? amount : `${amount} for ${quoteMemo(memo)}`;
}

/** Formats a routing fee, as in `fee 1.04 sat`. */
export function describeFee(feeMsat: number | null): string {
  return feeMsat ? `fee ${formatSatoshis(feeMsat / 1000)} sat` : "no fee";
}

/** Confirms a payment that the user has made on the page. */
export function describePayment(payment: Payment): string {
  const route = `${payment.from ?? "a customer"} → ${payment.to ?? "the payee"}`;
  const fee = payment.feeMsat === null ? "" : `, ${describeFee(payment.feeMsat)}`;
  if (payment.status === "released")
    return `Sent ${describeTerms(payment)}: ${route}. The payee has yet to collect it.`;
  return payment.status === "held"
    ? `Sent ${describeTerms(payment)}: ${route}. The payee is holding it.`
    : `Paid ${describeTerms(payment)}: ${route}${fee}.`;
}

/** Turns a code such as `FAILURE_REASON_NO_ROUTE` into words. Other text stays as it is. */
export function describeFailure(code: string): string {
  if (!/^[A-Z_]+$/.test(code)) return code;
  return code
    .replace(/^(FAILURE_REASON|FAILED)_/, "")
    .replaceAll("_", " ")
    .toLowerCase();
}
