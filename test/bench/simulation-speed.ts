import { execFileSync } from "node:child_process";
import { cpus } from "node:os";
import { join } from "node:path";
import { compileTests } from "../../scripts/tests/compile-tests.mjs";
import { measuredWith } from "./measured-with.ts";

/** The result of one simulate-failovers.mjs run. */
interface SimulationCost {
  readonly nodes: number;
  readonly hours: number;
  readonly failovers: number;
  readonly startSeconds: number;
  readonly runSeconds: number;
  readonly cpuSeconds: number;
  readonly peakMib: number;
  /** The wall-clock time to simulate two minutes that include a failover at a TTL of 90 s. */
  readonly medianFailoverMs: number;
}

/** The result of one simulate-chaos.mjs run. */
interface ChaosCost {
  readonly nodes: number;
  readonly hours: number;
  readonly faults: number;
  readonly events: number;
  readonly violations: number;
  readonly runSeconds: number;
  readonly cpuSeconds: number;
  readonly peakMib: number;
}

/** The result of one start-nodes.mjs run. */
interface StartCost {
  readonly nodes: number;
  readonly startSeconds: number;
  readonly cpuSeconds: number;
}

/** Benchmarks simulations and cluster startup, each in a separate process. */
export async function measureSimulation(isQuick: boolean): Promise<string> {
  const run = await bundleScripts([
    "simulate-failovers.mjs",
    "simulate-chaos.mjs",
    "start-nodes.mjs",
  ]);
  const hours = isQuick ? 1 : 24;
  const simulations = [10, 100, 1000].map((nodes) => {
    const cost = run<SimulationCost>("simulate-failovers.mjs", nodes, hours);
    const measured = { ...cost, nodes, hours };
    console.log(JSON.stringify(measured));
    return measured;
  });
  const chaos = [10, 100].map((nodes) => {
    const measured = { ...run<ChaosCost>("simulate-chaos.mjs", nodes, hours), nodes, hours };
    console.log(JSON.stringify(measured));
    if (measured.violations > 0) throw new Error("an invariant was violated: nothing was measured");
    return measured;
  });
  const started = isQuick ? [20] : [20, 200];
  const starts = started.map((nodes) => {
    const measured = { ...run<StartCost>("start-nodes.mjs", nodes), nodes };
    console.log(JSON.stringify(measured));
    return measured;
  });
  return renderPage(simulations, chaos, starts);
}

/** Bundles scripts of this folder, and returns a function that runs one and parses its output. */
async function bundleScripts(scripts: readonly string[]) {
  const { folder, problems } = await compileTests(scripts.map((name) => `test/bench/${name}`));
  for (const [file, problem] of problems) throw new Error(`${file} ${problem}`);
  return <T>(script: string, ...args: readonly number[]): T => {
    const argv = [join(folder, "test", "bench", script), ...args.map(String)];
    return JSON.parse(execFileSync(process.execPath, argv, { encoding: "utf8" })) as T;
  };
}

function renderPage(
  simulations: readonly SimulationCost[],
  chaos: readonly ChaosCost[],
  starts: readonly StartCost[],
): string {
  return `## Simulations

Measured by \`npm run bench -- --simulation\` on ${cpus().length} cores with ${measuredWith},
one process per row. The TTL is 90 s; every ten virtual minutes the leader is killed and restarts as a standby.

| nodes | virtual hours | failovers | start, s | run, s | CPU, s | peak memory, MiB | a failover, ms |
|---|---|---|---|---|---|---|---|
${simulations.map(simulationRow).join("\n")}

<details><summary>With random faults, and on sockets</summary>

With the random faults of \`leaderlab sim\` and a TTL of 10 s:

| nodes | virtual hours | faults | events | run, s | CPU, s | peak memory, MiB |
|---|---|---|---|---|---|---|
${chaos.map(chaosRow).join("\n")}

Starting nodes with real sockets, files and certificates in one process:

| nodes | s | CPU, s |
|---|---|---|
${starts.map(({ nodes, startSeconds, cpuSeconds }) => `| ${nodes} | ${startSeconds.toFixed(2)} | ${cpuSeconds.toFixed(2)} |`).join("\n")}

</details>
`;
}

function simulationRow(cost: SimulationCost): string {
  const cells = [
    cost.nodes,
    cost.hours,
    cost.failovers,
    cost.startSeconds.toFixed(2),
    cost.runSeconds.toFixed(2),
    cost.cpuSeconds.toFixed(2),
    Math.round(cost.peakMib),
    cost.medianFailoverMs.toFixed(1),
  ];
  return `| ${cells.join(" | ")} |`;
}

function chaosRow(cost: ChaosCost): string {
  const { nodes, hours, faults, runSeconds, cpuSeconds, peakMib } = cost;
  const events = cost.events.toLocaleString("en");
  const times = [runSeconds.toFixed(1), cpuSeconds.toFixed(1)];
  return `| ${[nodes, hours, faults, events, ...times, Math.round(peakMib)].join(" | ")} |`;
}
