/** Words a missed event. The cause states only what the lab has observed. */
import type { AppStream, MissedEvent, ObservedChange, TrackedItem } from "./tracked-item.ts";

const maxMemoLength = 60;

const outcomes = {
  invoice: {
    held: "was held",
    settled: "was paid",
    canceled: "was canceled",
    failed: "failed",
  },
  payment: { held: "was held", settled: "succeeded", canceled: "was canceled", failed: "failed" },
} as const;

const formatTime = (unixMs: number) => new Date(unixMs).toTimeString().slice(0, 8);

/** Describes an unsent change. `wideStream` is now the latest stream for all items of its kind. */
export function explainMiss(
  item: TrackedItem,
  change: ObservedChange,
  wideStream: AppStream | undefined,
): MissedEvent {
  const { kind, hash } = item;
  const { state, unixMs } = change;
  const outcome = outcomes[kind][state];
  const suffix = state === "canceled" ? " while it held a payment" : "";
  const moment = `It ${outcome} at ${formatTime(unixMs)}, ${describeMoment(change)}.`;
  return {
    kind,
    paymentHash: hash,
    state,
    unixMs: Math.round(unixMs),
    message: `Your app was never told that ${nameItem(item, change)} ${outcome}${suffix}.`,
    cause: `${moment} ${describeSequel(item, change, wideStream)}`,
  };
}

function nameItem({ kind, hash }: TrackedItem, { memo, satoshis }: ObservedChange): string {
  const characters = [...memo];
  const shortMemo = characters.slice(0, maxMemoLength).join("");
  const ellipsis = characters.length > maxMemoLength ? "…" : "";
  const name = memo.trim() === "" ? `${hash.slice(0, 12)}…` : `"${shortMemo}${ellipsis}"`;
  return `${kind} ${name} (${satoshis.toLocaleString("en-US")} sat)`;
}

/** Whether a stream reports a change that happens while it is open. */
const reports = ({ method }: AppStream, { state }: ObservedChange) =>
  method !== "SubscribeInvoices" || state === "settled";

function describeMoment(change: ObservedChange): string {
  const { openStream: stream, node } = change;
  if (stream === undefined) return "while no stream was open for it";
  if (!reports(stream, change))
    return "while only SubscribeInvoices was open, which reports new and paid invoices";
  if (stream.node !== node)
    return `on ${node}, while ${stream.method} was still open on ${stream.node}`;
  return `while ${stream.method} was open, which did not get to send it`;
}

function describeSequel(
  { ownStream }: TrackedItem,
  change: ObservedChange,
  wideStream: AppStream | undefined,
): string {
  const wasRefused = wideStream?.end !== undefined && !/^(OK|CANCELLED)$/.test(wideStream.end.code);
  if (wideStream !== undefined && wideStream !== change.wideStream && !wasRefused) {
    const verb = change.wideStream === undefined ? "subscribed" : "subscribed again";
    const time = formatTime(wideStream.openedUnixMs);
    return `The app ${verb} at ${time}${describeReplay(wideStream, change)}.`;
  }
  const [last] = [ownStream, wideStream]
    .filter((stream) => stream !== undefined)
    .filter((stream) => reports(stream, change))
    .sort((a, b) => b.openedUnixMs - a.openedUnixMs);
  if (last?.end === undefined) return "The app has not subscribed to it or looked it up since.";
  const { unixMs, code, message } = last.end;
  const endings: Readonly<Record<string, string>> = {
    OK: "with status OK",
    CANCELLED: "without a status",
  };
  const ending = endings[code] ?? `with the error "${message}"`;
  return `${last.method} ended at ${formatTime(unixMs)} ${ending}, and the app has not subscribed again.`;
}

function describeReplay(stream: AppStream, change: ObservedChange): string {
  if (stream.kind === "payment") return ", but TrackPayments does not replay final payments";
  if (!reports(stream, change)) return ", but SubscribeInvoices reports only new and paid invoices";
  if (stream.settleIndex === 0) return ", without a settle_index";
  const text = `, with settle_index ${stream.settleIndex}`;
  return stream.settleIndex < change.settleIndex
    ? text
    : `${text}, which skips this invoice's ${change.settleIndex}`;
}
