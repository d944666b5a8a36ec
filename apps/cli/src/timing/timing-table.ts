import type { SimulatedTimings } from "@leaderlab/experiments";
import {
  computeTimings,
  grantedTtlMs,
  isSimulationOptimistic,
  seconds,
  type TimingName,
  timingCaveats,
} from "@leaderlab/lnd-timing";
import type { Style } from "../terminal/style.ts";
import type { TimedNode } from "./timed-node.ts";

const indent = " ".repeat(6);

/** Renders a node's settings, and then each timing with its range, its formula and the simulated values. */
export function renderTimings(node: TimedNode, simulated: SimulatedTimings, style: Style): string {
  const { name, settings } = node;
  const { leaderCheck: check, probe, etcdLatencyMs = 0 } = settings;
  const heading =
    `Details for ${name}: TTL ${seconds(grantedTtlMs(settings))} · check every ${seconds(check.intervalMs)}, ${check.attempts} attempt(s), ` +
    `timeout ${seconds(check.timeoutMs)}, backoff ${seconds(check.backoffMs)} · probe every ${seconds(probe.periodMs)}` +
    (etcdLatencyMs > 0 ? ` · etcd ${etcdLatencyMs} ms away` : "");
  const rows = computeTimings(settings).map((timing) => {
    const range = `${seconds(timing.minMs)} to ${seconds(timing.maxMs)}`;
    return [
      `  ${style.bold(range.padEnd(20))} ${timing.title}`,
      `${indent}${style.dim(`= ${timing.formula}`)}`,
      ...renderDistribution(timing.name, simulated).map((line) => `${indent}${line}`),
    ].join("\n");
  });
  const table = [style.bold(heading), ...renderDefaults(node), ...rows];
  if (simulated.seeds > 0 && isSimulationOptimistic(settings))
    table.push(`The simulated nodes have no channels. ${timingCaveats.simulation}`);
  return `${table.join("\n")}\n`;
}

function renderDefaults({ defaults }: TimedNode): string[] {
  if (defaults.length === 0) return [];
  const names = defaults.map((name) => (name.endsWith("ttl") ? "TTL" : name.split(".").at(-1)));
  const hint = defaults.includes("probe") ? " For your own probe, pass --probe.period." : "";
  return [`At their defaults: ${names.join(", ")}.${hint}`];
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
