import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { pluralize, visibleText } from "@leaderlab/text";
import { listRows, type Row } from "./list-rows.ts";
import type { MergedTrace } from "./merge-calls.ts";
import type { Trace } from "./trace.ts";

const maxRows = 16;
/** How many of those rows go to faults, errors and payments, however old they are. */
const maxNotableRows = 8;
const maxMissed = 2;

interface CountedRow extends Row {
  count: number;
}

/** Says in about 20 lines what the app and lnd said to each other since the trace's mark. */
export function summarizeTrace(trace: Trace, { events, markIndex }: MergedTrace): string[] {
  const rows = countRepeats(listRows(events, markIndex));
  const notable = new Set(rows.filter(({ isRoutine }) => !isRoutine).slice(-maxNotableRows));
  const latest = rows.filter((row) => !notable.has(row)).slice(notable.size - maxRows);
  const shown = rows.filter((row) => notable.has(row) || latest.includes(row));
  const labelWidth = Math.max(0, ...shown.map(({ label }) => label.length));
  const formatRow = ({ unixMs, label, text, count }: CountedRow) => {
    const seconds = (Math.max(0, unixMs - trace.mark.unixMs) / 1000).toFixed(2).padStart(6);
    return `${seconds} s  ${label.padEnd(labelWidth)}  ${text}${count > 1 ? ` (${count} times)` : ""}`;
  };
  const hiddenCount = rows.length - shown.length;
  const hidden = hiddenCount > 0 ? `, without ${pluralize(hiddenCount, "earlier line")}` : "";
  const hasCalls = events.slice(markIndex).some(({ kind }) => kind.startsWith("call"));
  const moreMissed = trace.missed.length - maxMissed;
  return [
    `What your app and lnd said to each other (${trace.program})${hidden}:`,
    ...shown.map(formatRow),
    ...(hasCalls ? [] : ["No call of your app reached a node during this test."]),
    describeGain(trace.gainedMsat),
    ...trace.missed.slice(-maxMissed),
    ...(moreMissed > 0 ? [`Nor was it told of ${pluralize(moreMissed, "other change")}.`] : []),
  ].map(visibleText);
}

/** Counts a poll in its first row, until something else happens that could change the answer. */
function countRepeats(rows: readonly Row[]): readonly CountedRow[] {
  const counted: CountedRow[] = [];
  const recent = new Map<string, CountedRow>();
  for (const row of rows) {
    const isCall = row.label.startsWith("app ");
    if (!isCall) recent.clear();
    const first = recent.get(row.key);
    if (first !== undefined) first.count += 1;
    else counted.push({ ...row, count: 1 });
    if (isCall && first === undefined) recent.set(row.key, counted.at(-1) as CountedRow);
  }
  return counted;
}

function describeGain(msat: number): string {
  if (msat === 0) return "Your node's funds have not changed.";
  return `Your node has ${msat > 0 ? "gained" : "spent"} ${formatSatoshis(Math.abs(msat) / 1000)} sat.`;
}
