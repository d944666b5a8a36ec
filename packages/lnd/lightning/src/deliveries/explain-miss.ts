/** Describes a missed event. The cause states only what the lab has observed. */
import { type Clock, formatTimeOfDay } from "@leaderlab/clock";
import {
  type AppStream,
  asksForReplay,
  finalProgress,
  isRefusal,
  type MissedEvent,
  type ObservedChange,
  type TrackedItem,
} from "./tracked-item.ts";

const maxMemoLength = 60;
const neverRead = "No lookup or list has returned it since.";

const outcomes = {
  invoice: {
    held: "was held",
    settled: "was paid",
    canceled: "was canceled",
    failed: "failed",
  },
  payment: { held: "was held", settled: "succeeded", canceled: "was canceled", failed: "failed" },
} as const;

/** Describes an unsent change. */
export function explainMiss(
  item: TrackedItem,
  change: ObservedChange,
  clock: Pick<Clock, "timeZone">,
): MissedEvent {
  const formatTime = (unixMs: number) => formatTimeOfDay(unixMs, clock).slice(0, 8);
  const { kind, hash } = item;
  const { state, unixMs } = change;
  const outcome = item.isSpontaneous && state === "settled" ? "arrived" : outcomes[kind][state];
  const suffix = state === "canceled" ? describeCancellation(change) : "";
  const moment = `It ${outcome} at ${formatTime(unixMs)}, ${describeStreamsAtChange(change)}.`;
  return {
    kind,
    paymentHash: hash,
    state,
    unixMs: Math.round(unixMs),
    message: `Your app was never told that ${nameItem(item, change)} ${outcome}${suffix}.`,
    cause: `${moment} ${describeStreamsSince(item, change, formatTime)}`,
  };
}

/** Describes an unsent deposit. `stream` is the app's latest call of SubscribeTransactions. */
export function explainMissedDeposit(
  deposit: Readonly<Record<"height" | "satoshis" | "dueUnixMs", number> & { txid: string }>,
  stream: Pick<AppStream, "openedUnixMs" | "end"> | undefined,
  clock: Pick<Clock, "timeZone">,
): MissedEvent {
  const { txid, height, satoshis, dueUnixMs } = deposit;
  const formatTime = (unixMs: number) => formatTimeOfDay(unixMs, clock).slice(0, 8);
  const sentences = [`It confirmed in block ${height}.`];
  if (stream?.end) sentences.push(describeEnd("SubscribeTransactions", stream.end, formatTime));
  else if (stream) {
    const time = formatTime(stream.openedUnixMs);
    sentences.push(`SubscribeTransactions has been open since ${time}, and replays nothing.`);
  }
  return {
    kind: "deposit",
    paymentHash: txid,
    state: "confirmed",
    unixMs: Math.round(dueUnixMs),
    message: `Your app was never told that on-chain deposit ${txid.slice(0, 12)}… (${satoshis.toLocaleString("en-US")} sat) confirmed.`,
    cause: `${sentences.join(" ")} No stream, lookup or list has returned it as confirmed.`,
  };
}

function describeCancellation({ collectedSatoshis }: ObservedChange): string {
  if (collectedSatoshis === undefined) return " while it held a payment";
  return ` after its preimage was released, with ${collectedSatoshis.toLocaleString("en-US")} sat collected`;
}

function nameItem(item: TrackedItem, { memo, satoshis, isOffer }: ObservedChange): string {
  const { hash, isSpontaneous } = item;
  const spontaneousKind = isOffer ? "offer payment" : "keysend or AMP payment";
  const kind = isSpontaneous ? spontaneousKind : item.kind;
  const characters = [...memo];
  const shortMemo = characters.slice(0, maxMemoLength).join("");
  const ellipsis = characters.length > maxMemoLength ? "…" : "";
  const name = memo.trim() === "" ? `${hash.slice(0, 12)}…` : `"${shortMemo}${ellipsis}"`;
  return `${kind} ${name} (${satoshis.toLocaleString("en-US")} sat)`;
}

/** Says why a stream does not report a change that happens while it is open, if it does not. */
function findOmission({ method }: AppStream, { state, progress }: ObservedChange) {
  if (method === "SubscribeInvoices" && state !== "settled")
    return "reports only new and paid invoices";
  if (method === "SubscribeSingleInvoice" && state === "settled" && progress !== finalProgress)
    return "does not report AMP payments";
  return undefined;
}

function describeStreamsAtChange(change: ObservedChange): string {
  const { openStream: stream, node } = change;
  if (change.isRestored) return "before the lab restarted";
  if (stream === undefined) return "while no stream was open for it";
  const omission = findOmission(stream, change);
  if (omission !== undefined) return `while only ${stream.method} was open, which ${omission}`;
  if (stream.node !== node)
    return `on ${node}, while ${stream.method} was still open on ${stream.node}`;
  return `while ${stream.method} was open, but it was not sent on that stream`;
}

function describeStreamsSince(
  { ownStream }: TrackedItem,
  change: ObservedChange,
  formatTime: (unixMs: number) => string,
): string {
  const { globalStream, nextGlobalStream: next, interruptedReplay } = change;
  if (next !== undefined && !(next.end && isRefusal(next.end.code, next.end.message))) {
    const verb = (globalStream ?? interruptedReplay) ? "subscribed again" : "subscribed";
    const replay = interruptedReplay
      ? `A replay from settle_index ${interruptedReplay.settleIndex} did not deliver it. `
      : "";
    return `${replay}The app ${verb} at ${formatTime(next.openedUnixMs)}${describeReplay(next, change)}. ${neverRead}`;
  }
  const [last] = [ownStream, next ?? globalStream]
    .filter((stream) => stream !== undefined)
    .filter((stream) => findOmission(stream, change) === undefined)
    .sort((a, b) => b.openedUnixMs - a.openedUnixMs);
  return last?.end === undefined ? neverRead : describeEnd(last.method, last.end, formatTime);
}

function describeEnd(
  method: string,
  { unixMs, code, message }: NonNullable<AppStream["end"]>,
  formatTime: (unixMs: number) => string,
): string {
  const time = formatTime(unixMs);
  const ending =
    code === "CANCELLED"
      ? `was canceled or lost its connection at ${time}`
      : `ended at ${time} with ${code === "OK" ? "status OK" : `the error "${message}"`}`;
  return `${method} ${ending}, and the app has not subscribed again.`;
}

function describeReplay(stream: AppStream, change: ObservedChange): string {
  if (stream.kind === "payment") return ", but TrackPayments does not replay final payments";
  const omission = findOmission(stream, change);
  if (omission !== undefined) return `, but ${stream.method} ${omission}`;
  if (stream.settleIndex === 0) return ", without a settle_index";
  const text = `, with settle_index ${stream.settleIndex}`;
  return asksForReplay(stream, change)
    ? text
    : `${text}, which skips this invoice's ${change.settleIndex}`;
}
