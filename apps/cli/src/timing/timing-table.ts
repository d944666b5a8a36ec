import type { SimulatedTimings } from "@leaderlab/cluster";
import {
  computeTimings,
  explainLateNotice,
  explainSplitBrainOutage,
  noticesInTime,
  type Suggestion,
  seconds,
  type TimingName,
} from "@leaderlab/cluster/timing";
import type { Style } from "../terminal/style.ts";
import type { TimedNode } from "./timing-options.ts";

const lineWidth = 110;
const databaseNote =
  "These times assume that lnd's data is in etcd. With Postgres, a partitioned leader exits up to 60 s sooner, and a distant etcd does not delay its successor.";
const indent = " ".repeat(6);

/**
 * Renders a node's timings: the best and worst case of each, its formula, and the simulated values.
 */
export function renderTimings(
  { name, settings }: TimedNode,
  simulated: SimulatedTimings,
  style: Style,
): string {
  const { ttlSeconds, leaderCheck: check, probe, etcdLatencyMs = 0 } = settings;
  const heading =
    `${name}: TTL ${ttlSeconds} s · check every ${seconds(check.intervalMs)}, ${check.attempts} attempt(s), ` +
    `timeout ${seconds(check.timeoutMs)}, backoff ${seconds(check.backoffMs)} · probe every ${seconds(probe.periodMs)}` +
    (etcdLatencyMs > 0 ? ` · etcd ${etcdLatencyMs} ms away` : "");
  const rows = computeTimings(settings).map((timing) => {
    const range = `${seconds(timing.minMs)} to ${seconds(timing.maxMs)}`;
    return [
      `  ${style.bold(range.padEnd(20))} ${timing.title}`,
      ...wrapText(`= ${timing.formula}`).map((line) => style.dim(`${indent}${line}`)),
      ...renderDistribution(timing.name, simulated).map((line) => `${indent}${line}`),
    ].join("\n");
  });
  const warning = wrapText(
    `Warning: ${explainSplitBrainOutage(settings)}. \`leaderlab scenario run three-leaders\` shows how.`,
  );
  return `${[style.bold(heading), ...rows, ...wrapText(databaseNote), ...warning].join("\n")}\n`;
}

/** Renders the simulated distribution of one timing. Returns no lines if it was not simulated. */
function renderDistribution(timing: TimingName, { distributions }: SimulatedTimings): string[] {
  const distribution = distributions.find(({ name }) => name === timing);
  if (distribution === undefined) return [];
  const { count, minMs, p50Ms, p99Ms, maxMs } = distribution;
  const percentiles = Object.entries({ min: minMs, p50: p50Ms, p99: p99Ms, max: maxMs });
  const percentileText = percentiles.map(([name, ms]) => `${name} ${seconds(ms)}`).join(" · ");
  return [`simulated, ${count} run${count === 1 ? "" : "s"}: ${percentileText}`];
}

/**
 * Renders any conflict between the settings, the changes that meet the target, and their
 * trade-offs.
 */
export function renderSuggestion(
  { settings }: TimedNode,
  suggestion: Suggestion,
  style: Style,
): string {
  const { changes, isMet, remarks } = suggestion;
  const heading = isMet
    ? changes.length === 0
      ? style.good("The target holds with these settings.")
      : style.good("Set this instead:")
    : style.bad("No settings meet both limits.");
  const lines = [
    ...(noticesInTime(settings)
      ? []
      : wrapText(`These settings conflict: ${explainLateNotice(settings)}.`).map((line) =>
          style.bad(line),
        )),
    heading,
    ...changes.map((change) => `  ${change}`),
    ...remarks.flatMap((remark) =>
      wrapText(`Note: ${remark}.`).map((line) => style.dim(`  ${line}`)),
    ),
  ];
  return `${lines.join("\n")}\n`;
}

function wrapText(text: string): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(" ")) {
    if (line !== "" && line.length + word.length + 1 > lineWidth - indent.length) {
      lines.push(line);
      line = `  ${word}`;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  return [...lines, line];
}
