/** Shortens lnd's messages to what a reader of a failed test needs. */
import type { CallContent } from "../call-events.ts";

/** The response fields to show, in order of importance. */
const keyFields = [
  "state",
  "status",
  "failure_reason",
  "payment_error",
  "preimage_released",
  "value_sat",
  "value",
  "value_msat",
  "num_satoshis",
  "num_msat",
  "amt_paid_sat",
  "amt_paid_msat",
  "amount",
  "fee_msat",
  "num_confirmations",
  "settle_index",
  "add_index",
  "memo",
  "r_hash",
  "payment_hash",
  "tx_hash",
  "txid",
  "block_height",
  "synced_to_chain",
];
const maxValueLength = 28;
/** The length of an abbreviated hash. */
const hashLength = 8;
const defaultMaxLength = 130;

/** Returns the fields of a request, as in `value=530 memo="Order 7"`. */
export function describeRequest(event: CallContent, maxLength = defaultMaxLength): string {
  return joinFields(listFields(event.content), event, maxLength);
}

/** Returns the fields of a response. Of a large one, such as an invoice, only the key fields. */
export function describeResponse(event: CallContent, maxLength = defaultMaxLength): string {
  const fields = listFields(event.content);
  // A payment has its amount in both fields.
  const repeated = fields.some(([name]) => name === "value_sat") ? "value" : "";
  // An amount in millisatoshis adds nothing unless it has a fraction of a satoshi.
  const isWorthShowing = ([name, value]: [string, unknown]) =>
    name !== repeated && (!/^(value|num|amt_paid)_msat$/.test(name) || Number(value) % 1000 !== 0);
  const key = keyFields
    .flatMap((name) => fields.filter(([field]) => field === name))
    .filter(isWorthShowing);
  return joinFields(key.length > 0 ? key : fields, event, maxLength);
}

/** Leaves out default values, apart from an empty list and those that say that something is pending. */
function listFields(content: unknown): readonly [string, unknown][] {
  const isDefault = (value: unknown) => !value || value === "0" || value === "FAILURE_REASON_NONE";
  return Object.entries(Object(content)).filter(
    ([name, value]) =>
      name === "num_confirmations" || name === "synced_to_chain" || !isDefault(value),
  );
}

function joinFields(
  fields: readonly [string, unknown][],
  { isTruncated }: CallContent,
  maxLength: number,
): string {
  let text = "";
  for (const [name, value] of fields) {
    const longer =
      `${text} ${name}=${Array.isArray(value) ? formatList(name, value, isTruncated) : formatValue(value)}`.trimStart();
    if (text !== "" && longer.length > maxLength) return `${text} …`;
    text = longer;
  }
  return text;
}

/** Shows a list's newest item. lnd lists transactions newest first, and everything else oldest first. */
function formatList(name: string, items: readonly unknown[], isTruncated = false): string {
  const isNewestFirst = name === "transactions";
  if (items.length === 0) return "[]";
  if (isTruncated && !isNewestFirst) return `[at least ${items.length}]`;
  const newest = items.at(isNewestFirst ? 0 : -1);
  const text =
    typeof newest === "object"
      ? `{${describeResponse({ content: newest ?? {} }, 70)}}`
      : formatValue(newest);
  if (items.length === 1) return `[${text}]`;
  const more = `${isTruncated ? "at least " : ""}${items.length - 1} more`;
  return isNewestFirst ? `[${text}, ${more}]` : `[${more}, ${text}]`;
}

function formatValue(value: unknown): string {
  if (typeof value === "object") return `{${describeRequest({ content: value ?? {} }, 40)}}`;
  const text = String(value);
  if (/^[\da-f]{32,}$/.test(text)) return `${text.slice(0, hashLength)}…`;
  if (/^-?[A-Z\d_]{1,60}$/.test(text) || typeof value !== "string") return text;
  const short = text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
  return /^\w+$/.test(text) ? short : JSON.stringify(short);
}
