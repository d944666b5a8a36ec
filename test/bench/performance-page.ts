import { cpus, totalmem } from "node:os";
import type { CostAt } from "./core-costs.ts";
import { measuredWith } from "./measured-with.ts";

/** The result of one repetition. */
export interface Measured {
  readonly value: number;
  /** Median latency in milliseconds. */
  readonly p50?: number;
  readonly p99?: number;
  /** The server's CPU time per call, across all cores. */
  readonly cpuMicroseconds?: number;
}

/** One measurement, with the results of both servers. */
export interface Row {
  readonly words: string;
  /** Higher is better for "per second", and lower is better for the other units. */
  readonly unit: "per second" | "ms" | "MiB";
  readonly ours: Measured[];
  readonly real: Measured[];
}

export interface PageParts {
  /** The name of the load generator. */
  readonly load: string;
  readonly rows: readonly Row[];
  readonly costs: { readonly puts: readonly CostAt[]; readonly notifies: readonly CostAt[] };
  readonly isRealThere: boolean;
  readonly repetitions: number;
  readonly seconds: number;
}

/** Renders the etcd section as Markdown. */
export function renderPage({
  load,
  rows,
  costs,
  isRealThere,
  repetitions,
  seconds,
}: PageParts): string {
  const missing = isRealThere ? "" : ". No real etcd was there";
  const gib = Math.round(totalmem() / 2 ** 30);
  return `## etcd

\`npm run bench\` alternates between our etcd and the real etcd 3.6, both in memory (tmpfs, \`--unsafe-no-fsync\`).
The load comes from ${load}, ${seconds} s per case. **Each rate comes from the round in which our ratio was lowest**,
of ${repetitions} rounds on fresh servers. Start time and memory are medians, but a million keys are measured once.
Machine: ${cpus().length} cores and ${gib} GiB, shared by server and load; ${measuredWith}${missing}.

**With more cores the ratios fall**: our etcd uses one core, and the real one uses all of them.
A lab makes a few hundred calls a second, far below either limit. Rounds scatter widely, so read a ratio near 1 as a tie.
The client creates watchers one round trip at a time, so that row measures latency, much of it the client's and the kernel's.

| measure | unit | ours | real | ours : real |
|---|---|---|---|---|
${rows.map(renderRow).join("\n")}

Memory is the resident size after 20 s without load. The real etcd maps its file into memory, so it grows once its keys
have been read. The command also prints latencies and CPU time.

The cost of a put in the state machine alone, by the number of stored keys:

${costTable("keys", costs.puts)}

The same by the number of watchers on other keys and ranges:

${costTable("watchers", costs.notifies)}
`;
}

export function renderRow(row: Row): string {
  const { words, unit, ours, real } = selectRounds(row);
  const [own, other] = [median(ours), median(real)];
  const ratio = ratioOf(row)?.toFixed(2).concat(" ×") ?? "–";
  return `| ${[words, unit, number(own), number(other), ratio].join(" | ")} |`;
}

function costTable(what: string, costs: readonly CostAt[]): string {
  const header = `| ${what} | ${costs.map(({ size }) => size.toLocaleString("en")).join(" | ")} |`;
  const line = `|${"---|".repeat(costs.length + 1)}`;
  const cells = costs.map(({ microseconds }) => microseconds.toFixed(2)).join(" | ");
  return `${header}\n${line}\n| µs a put | ${cells} |`;
}

/** Keeps the rounds that are published: for a rate, only the one with our lowest ratio. */
function selectRounds(row: Row): Row {
  if (row.unit !== "per second" || row.real.length === 0) return row;
  const ratios = row.real.map(({ value }, round) => (row.ours[round]?.value ?? 0) / value);
  const worst = ratios.indexOf(Math.min(...ratios));
  return { ...row, ours: row.ours.slice(worst, worst + 1), real: row.real.slice(worst, worst + 1) };
}

/** Returns our published value divided by the real etcd's, or undefined if either is missing. */
function ratioOf(row: Row): number | undefined {
  const { ours, real } = selectRounds(row);
  const [own, other] = [median(ours), median(real)];
  return own === undefined || other === undefined ? undefined : own / other;
}

function median(side: readonly Measured[]): number | undefined {
  const values = side.map(({ value }) => value).toSorted((a, b) => a - b);
  return values[Math.floor(values.length / 2)];
}

/** Formats a number with at least three significant digits. */
function number(value: number | undefined): string {
  if (value === undefined) return "–";
  return value >= 100
    ? Math.round(value).toLocaleString("en")
    : String(Number(value.toPrecision(3)));
}
