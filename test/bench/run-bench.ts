/**
 * `npm run bench` benchmarks our etcd against a real one, as well as simulations and everyday
 * tasks, and prints the figures. It updates those that docs/performance.md has. LEADERLAB_ETCD36 is the path of the real etcd.
 *
 * - `--quick` does a short run and writes no files.
 * - `--etcd` measures only etcd.
 * - `--members` measures only the three-member cluster.
 * - `--simulation` measures only simulations.
 * - `--lab [FOLDER]` measures only a sweep and a lab, the latter beside a real cluster if FOLDER has lnd and btcd.
 * - `--real FOLDER` measures only a lab on those programs.
 * - `--memory` measures only the memory of a stored lab.
 * - `--everyday` measures only lnd, `check` and the page.
 * - `--calls [COMMAND]` measures how everyday calls grow with a stored lab. COMMAND is the path of another build.
 * - `--proxy` times the check of a proxy.
 * - `--commands [COMMAND]` prints the CPU time of `mine` and `check` against 0.9.0, which it builds unless COMMAND is its path.
 * - `--growth` prints how the cost of `check` grows with each kind of input.
 * - `--check` prints the accuracy of `check`. It takes half an hour, so the default run skips it.
 */

import { createRealClock } from "@leaderlab/clock/real";
import { etcdVersion } from "../harness/default-etcd.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { benchCases } from "./bench-cases.ts";
import { clusterCases, startBenchCluster } from "./bench-cluster.ts";
import { benchCommand, type Side, startBenchServer } from "./bench-server.ts";
import { measureCallGrowth } from "./call-growth.ts";
import { measureCheck } from "./check-accuracy.ts";
import { measureGrowth } from "./check-growth.ts";
import { compareCommands } from "./command-ratios.ts";
import { type CostAt, notifyCosts, putCosts } from "./core-costs.ts";
import { withCpuPerCall } from "./cpu-per-call.ts";
import { measureEveryday } from "./everyday-speed.ts";
import { writeSection } from "./figures-page.ts";
import { measureLabMemory } from "./lab-memory.ts";
import { measureLabs } from "./lab-speed.ts";
import { buildLoad, doLoad, findCoreLoad } from "./load.ts";
import { type Measured, type Row, renderPage, renderRow } from "./performance-page.ts";
import { measureProxyCheck } from "./proxy-speed.ts";
import { measureRealLab } from "./real-lab-speed.ts";
import { measureSimulation } from "./simulation-speed.ts";
import { measureSweep } from "./sweep-speed.ts";

const isQuick = process.argv.includes("--quick");
if (process.argv.includes("--check")) {
  console.log(measureCheck(process.argv[process.argv.indexOf("--check") + 1]));
  process.exit(0);
}
if (process.argv.includes("--growth")) {
  console.log(measureGrowth(isQuick));
  process.exit(0);
}
if (process.argv.includes("--calls")) {
  const baseline = readPath("--calls");
  (baseline === undefined ? report : console.log)(await measureCallGrowth(isQuick, baseline));
  process.exit(0);
}
if (process.argv.includes("--memory")) {
  report(await measureLabMemory(isQuick));
  process.exit(0);
}
if (process.argv.includes("--proxy")) {
  report(await measureProxyCheck(isQuick));
  process.exit(0);
}
if (process.argv.includes("--commands")) {
  console.log(await compareCommands(isQuick, readPath("--commands")));
  process.exit(0);
}
if (process.argv.includes("--lab")) {
  await reportLabs();
  process.exit(0);
}
const realFolder = readPath("--real");
if (realFolder !== undefined) {
  report(await measureRealLab(realFolder, isQuick));
  process.exit(0);
}
if (process.argv.includes("--simulation")) {
  report(await measureSimulation(isQuick));
  process.exit(0);
}
if (process.argv.includes("--everyday")) {
  report(await measureEveryday(isQuick));
  process.exit(0);
}
const repetitions = isQuick ? 1 : 3;
const seconds = isQuick ? 1 : 2;
/** Startup needs more samples, because the real etcd waits a random time before electing itself. */
const startsPerRound = isQuick ? 3 : 7;
/** The key counts for the memory benchmark. The larger count is used only in the first round. */
const memoryKeys = isQuick ? [10_000] : [100_000, 1_000_000];
/** How long a filled server idles before its memory is read, so that garbage is not counted. */
const restMs = 20_000;
const real = parts.etcd.program;

using folder = temporaryFolder();
const load = buildLoad(folder.path);
const coreLoad = findCoreLoad();
if (coreLoad === undefined) console.error(`NO LOAD by gRPC's C core: ${parts.python.install}`);
const isRealThere = needs(parts.etcd).skip === false && etcdVersion(real) === "3.6";
if (!isRealThere) {
  console.error(`NO COMPARISON: ${real} is no etcd 3.6; LEADERLAB_ETCD36 names one. Ours alone:`);
}
const sides: readonly Side[] = isRealThere ? ["ours", "real"] : ["ours"];
const rows = new Map<string, Row>();

/** Returns the path that follows `flag`, if there is one. */
function readPath(flag: string): string | undefined {
  const next = process.argv[process.argv.indexOf(flag) + 1];
  return !process.argv.includes(flag) || next?.startsWith("-") ? undefined : next;
}

/** Records one side's result for one repetition. */
function note(words: string, unit: Row["unit"], side: Side, measured: Measured): void {
  const row = rows.get(words) ?? { words, unit, ours: [], real: [] };
  row[side].push(measured);
  rows.set(words, row);
  console.log(`${side.padEnd(4)}  ${words}: ${JSON.stringify(measured)}`);
}

if (process.argv.includes("--members")) {
  for (let round = 0; round < repetitions; round += 1) {
    for (const side of round % 2 === 0 ? sides : sides.toReversed()) await measureCluster(side);
  }
  for (const row of rows.values()) console.log(renderRow(row));
  process.exit(0);
}

for (let round = 0; round < repetitions; round += 1) {
  const order = round % 2 === 0 ? sides : sides.toReversed();
  for (const side of Array.from({ length: startsPerRound }, () => order).flat()) {
    using planned = await benchCommand(side, real);
    const first = { case: "first-put" };
    const { p50 } = await doLoad(load, planned.address, first, planned.command);
    note("start to first put", "ms", side, { value: p50 });
  }
  await measureCalls(order);
  for (const side of order) await measureCluster(side);
  for (const keys of round === 0 ? memoryKeys : memoryKeys.slice(0, 1)) {
    for (const side of order) await measureMemory(side, keys);
  }
}

async function measureMemory(side: Side, keys: number): Promise<void> {
  await using server = await startBenchServer(side, real);
  const words = `memory with ${keys.toLocaleString("en")} keys of 256 bytes`;
  await doLoad(load, server.address, { case: "fill", clients: 100, count: keys });
  await createRealClock().sleep(restMs);
  note(`${words}, none read yet`, "MiB", side, { value: server.residentMib() });
  await doLoad(load, server.address, { case: "read-pages", count: keys });
  await createRealClock().sleep(restMs);
  note(words, "MiB", side, { value: server.residentMib() });
}

/** Runs each workload on both servers back to back, so that background load affects both alike. */
async function measureCalls(order: readonly Side[]): Promise<void> {
  await using ours = await startBenchServer("ours", real);
  await using other = isRealThere ? await startBenchServer("real", real) : undefined;
  for (const { words, load: one, isThroughCore = false } of benchCases) {
    const program = isThroughCore ? coreLoad : load;
    if (program === undefined) continue;
    for (const side of order) {
      const server = side === "ours" ? ours : (other ?? ours);
      const running = doLoad(program, server.address, { seconds, ...one });
      const took = await withCpuPerCall(server, running);
      const { calls, p50, p99, cpuMicroseconds } = took;
      note(words, "per second", side, { value: calls / took.seconds, p50, p99, cpuMicroseconds });
    }
  }
}

/** Measures one cluster at a time, because its three members share the machine with the load. */
async function measureCluster(side: Side): Promise<void> {
  await using cluster = await startBenchCluster(side, real);
  for (const { words, load: one } of clusterCases) {
    const {
      calls,
      seconds: took,
      p50,
      p99,
    } = await doLoad(load, cluster.addresses, {
      seconds,
      ...one,
    });
    note(words, "per second", side, { value: calls / took, p50, p99 });
  }
}

const sizes = isQuick ? [1e3, 1e4, 1e5] : [1e3, 1e4, 1e5, 1e6];
const costs: { readonly puts: readonly CostAt[]; readonly notifies: readonly CostAt[] } = {
  puts: putCosts(sizes),
  notifies: notifyCosts([0, 1e2, 1e3, 1e4, 1e5]),
};
const text = renderPage({
  load: load.words,
  rows: [...rows.values()],
  costs,
  isRealThere,
  repetitions,
  seconds,
});
console.log(text);
if (!process.argv.includes("--etcd")) {
  await reportLabs();
  report(await measureSimulation(isQuick));
  report(await measureEveryday(isQuick));
  if (process.platform === "linux") report(await measureCallGrowth(isQuick));
}

async function reportLabs(): Promise<void> {
  const { section, isComplete } = await measureLabs(isQuick, readPath("--lab"));
  if (isComplete) report(section);
  else console.log(section);
  report(await measureSweep(isQuick));
}

function report(section: string): void {
  console.log(section);
  if (!isQuick) writeSection(section);
}
