import { formatSatoshis, listTraceRows, type TraceRow } from "@leaderlab/cluster-core/state";
import { describeFault } from "@leaderlab/cluster-faults";
import { pluralize, visibleText } from "@leaderlab/text";
import type { MergedTrace } from "./merge-calls.ts";
import type { Trace, TraceMark } from "./trace.ts";

const maxRows = 16;
/** How many of those rows go to faults, errors and payments, however old they are. */
const maxNotableRows = 8;
const maxMissed = 2;

/** Says in about 20 lines what the app and lnd said to each other since a mark. */
export function summarizeTrace(
  trace: Trace,
  mark: TraceMark,
  { events, markIndex }: MergedTrace,
): string[] {
  const rows = listTraceRows(events, markIndex, describeFault);
  const notable = new Set(rows.filter(({ isRoutine }) => !isRoutine).slice(-maxNotableRows));
  const latest = rows.filter((row) => !notable.has(row)).slice(notable.size - maxRows);
  const shown = rows.filter((row) => notable.has(row) || latest.includes(row));
  const labelWidth = Math.max(0, ...shown.map(({ label }) => label.length));
  const formatTime = (unixMs: number) =>
    `${(Math.max(0, unixMs - mark.unixMs) / 1000).toFixed(2)} s`;
  const formatRow = ({ event, label, text, count, lastUnixMs }: TraceRow) => {
    const repeats = count > 1 ? ` (${count} times, until ${formatTime(lastUnixMs)})` : "";
    return `${formatTime(event.unixMs).padStart(8)}  ${label.padEnd(labelWidth)}  ${text}${repeats}`;
  };
  const hiddenCount = rows.length - shown.length;
  const hidden = hiddenCount > 0 ? `, without ${pluralize(hiddenCount, "earlier line")}` : "";
  const hasCalls = events.slice(markIndex).some(({ kind }) => kind.startsWith("call"));
  const missed = trace.missed.filter(({ unixMs }) => unixMs >= mark.realUnixMs);
  const moreMissed = missed.length - maxMissed;
  return [
    `What your app and lnd said to each other (${trace.program})${hidden}:`,
    ...shown.map(formatRow),
    ...(hasCalls ? [] : ["No call of your app reached a node during this test."]),
    // A real node's funds are read after each change, so the last one may be missing.
    describeGain(trace.end.gainedMsat - mark.gainedMsat, trace.isReal ? ", as last read" : ""),
    ...missed.slice(-maxMissed).map(({ message, cause }) => `${message} ${cause}`),
    ...(moreMissed > 0 ? [`Nor was it told of ${pluralize(moreMissed, "other change")}.`] : []),
  ].map(visibleText);
}

function describeGain(msat: number, caveat: string): string {
  if (msat === 0) return `Your node's funds have not changed${caveat}.`;
  return `Your node has ${msat > 0 ? "gained" : "spent"} ${formatSatoshis(Math.abs(msat) / 1000)} sat${caveat}.`;
}
