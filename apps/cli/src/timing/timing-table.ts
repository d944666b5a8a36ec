import type { SimulatedTimings } from "@leaderlab/cluster";
import {
  computeTimings,
  explainLateNotice,
  explainSplitBrainOutage,
  noticesInTime,
  type Suggestion,
  seconds,
  type TimingName,
  type TimingSettings,
  timingOf,
} from "@leaderlab/cluster/timing";
import { listGains } from "@leaderlab/lnd-timing";
import type { Style } from "../terminal/style.ts";
import type { TimedNode } from "./timing-options.ts";

const lineWidth = 110;
const indent = " ".repeat(6);

/**
 * Renders a node's worst cases and settings, and then each timing with its range, its formula and
 * the simulated values.
 */
export function renderTimings(node: TimedNode, simulated: SimulatedTimings, style: Style): string {
  const { name, settings } = node;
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
  const summary = [...renderWorstCase(node, style), ...wrapText(describeDatabase(node))];
  const table = [style.bold(heading), ...renderDefaults(node), ...rows];
  return `${[...summary, "", ...table, ...warning].join("\n")}\n`;
}

/** Answers the two questions that the command is asked: how long without a leader, and with two. */
function renderWorstCase({ settings }: TimedNode, style: Style): string[] {
  const timings = computeTimings(settings);
  const maxMs = (name: TimingName) => timingOf(timings, name).maxMs;
  const lasting = (name: TimingName) =>
    Number.isFinite(maxMs(name)) ? `for ${seconds(maxMs(name))}` : "forever";
  const splitBrain =
    maxMs("overlapCut") >= maxMs("overlapPaused")
      ? `${lasting("overlapCut")} in a partition`
      : `${lasting("overlapPaused")} after a pause`;
  return [
    style.bold(
      `Worst case: no leader ${lasting("outageAfterCrash")} after a crash, and split brain ${splitBrain}.`,
    ),
    `The readiness probe lags behind: it can show no ready node ${lasting("outageSeen")}, and two ${lasting("overlapSeen")}.`,
  ];
}

/** Says which database the times are for, and what they assume about it. */
function describeDatabase({ backend }: TimedNode): string {
  if (backend === "etcd") return "lnd's data is in etcd.";
  if (backend === "postgres")
    return "lnd's data is in Postgres, so both leaders can write during split brain. These times assume that Postgres stays reachable: otherwise a start or shutdown can hang without a limit.";
  const reason =
    backend === undefined ? "db.backend is not set" : `Nodes cannot share db.backend=${backend}`;
  return `${reason}, so these times assume that lnd's data is in etcd. For Postgres, pass --db.backend postgres.`;
}

function renderDefaults({ defaults }: TimedNode): string[] {
  if (defaults.length === 0) return [];
  const names = defaults.map((name) => (name.endsWith("ttl") ? "TTL" : name.split(".").at(-1)));
  const hint = defaults.includes("probe") ? " For your own probe, pass --probe.period." : "";
  return wrapText(`At their defaults: ${names.join(", ")}.${hint}`);
}

/** Renders the simulated distribution of one timing. Returns no lines if it was not simulated. */
function renderDistribution(timing: TimingName, { distributions }: SimulatedTimings): string[] {
  const distribution = distributions.find(({ name }) => name === timing);
  if (distribution === undefined) return [];
  const { count, minMs, p50Ms, p99Ms, maxMs } = distribution;
  if (count === 1) return [`simulated, 1 run: ${seconds(maxMs)}`];
  if (minMs === maxMs) return [`simulated, ${count} runs: always ${seconds(maxMs)}`];
  const percentiles = Object.entries({ min: minMs, p50: p50Ms, p99: p99Ms, max: maxMs });
  const percentileText = percentiles.map(([name, ms]) => `${name} ${seconds(ms)}`).join(" · ");
  return [`simulated, ${count} runs: ${percentileText}`];
}

/**
 * Renders any conflict between the settings, the changes that meet the target, and their
 * trade-offs.
 */
export function renderSuggestion(
  { settings, isConf }: TimedNode,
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
    ...(isConf ? toConfLines(changes) : changes).map((change) => `  ${change}`),
    ...describeGains(settings, suggestion).flatMap((gain) =>
      wrapText(`Gain: ${gain}.`).map((line) => `  ${line}`),
    ),
    ...remarks.flatMap((remark) =>
      wrapText(`Note: ${remark}.`).map((line) => style.dim(`  ${line}`)),
    ),
  ];
  return `${lines.join("\n")}\n`;
}

/** Writes lnd's flags as sections of an lnd.conf, and changes to the probe as comments. */
function toConfLines(changes: readonly string[]): string[] {
  const lines = changes.flatMap((change) => {
    const [, option, section] = /^--((\w+)\..*)$/.exec(change) ?? [];
    return option === undefined ? `; also set the readiness ${change}` : [`[${section}]`, option];
  });
  return [...new Set(lines)];
}

/** Lists what a suggestion improves, so that the reader can weigh it against the notes on its costs. */
function describeGains(before: TimingSettings, { settings: after }: Suggestion): string[] {
  const resolvesConflict = !noticesInTime(before) && noticesInTime(after);
  return [
    ...listGains(before, after),
    ...(resolvesConflict ? ["`leaderlab check` no longer reports the conflict as an error"] : []),
  ];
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
