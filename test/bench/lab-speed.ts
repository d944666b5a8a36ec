import { execFileSync } from "node:child_process";
import { cpus } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parts } from "../harness/required-part.ts";
import { startBenchServer } from "./bench-server.ts";
import { measuredWith } from "./measured-with.ts";
import { timeRealPrograms } from "./real-programs.ts";

const program = fileURLToPath(new URL("start-labs.mjs", import.meta.url));

const timeTask = (task: string): number[] =>
  JSON.parse(execFileSync(process.execPath, [program, task], { encoding: "utf8" }));

export const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

const readVersion = (name: string) =>
  /\d+\.\d+\.\d+/.exec(execFileSync(name, ["--version"], { encoding: "utf8" }))?.[0];

/** Builds from real programs what `up --dir --nodes 2` simulates. */
async function timeRealCluster(programs: string): Promise<number> {
  const startMs = performance.now();
  await using etcd = await startBenchServer("real", parts.etcd.program);
  return performance.now() - startMs + (await timeRealPrograms(programs, etcd.address)).ms;
}

/**
 * Times the start of a lab and of a real cluster, and a virtual day, and returns a section of docs/performance.md.
 * The real cluster is left out without `programs`, the folder that has lnd and btcd.
 */
export async function measureLabs(isQuick: boolean, programs: string | undefined) {
  const skip = programs === undefined;
  if (skip) console.error("NO COMPARISON: pass --lab FOLDER, where FOLDER has lnd and btcd.");
  const rounds: Record<"real" | "up" | "cold" | "cluster" | "node" | "pay" | "day", number[]>[] =
    [];
  while (rounds.length < (isQuick ? 1 : 5)) {
    rounds.push({
      real: skip ? [] : [await timeRealCluster(programs)],
      up: timeTask("up"),
      cold: timeTask("cold"),
      cluster: timeTask("cluster"),
      node: timeTask("node"),
      pay: timeTask("pay"),
      day: timeTask("day"),
    });
  }
  type Task = keyof (typeof rounds)[number];
  const ms = (task: Task) => median(rounds.flatMap((round) => round[task]));
  const row = (name: string, task: Task) =>
    `| ${name} | ${(ms(task) / 1000).toPrecision(2)} s | ${skip ? "–" : (ms(task) / ms("real")).toFixed(2)} |\n`;
  const [etcd, lnd, btcd] = skip
    ? []
    : [parts.etcd.program, join(programs, "lnd"), join(programs, "btcd")].map(readVersion);
  const section = `## Starting a lab

This is the time from nothing to a funded cluster: a leader and a standby, with an active channel to a peer.

| cluster | time | ratio |
|---|---|---|
${skip ? "" : row(`real lnd ${lnd}, btcd ${btcd} and etcd ${etcd}`, "real")}${row("`up --dir --nodes 2 --detach`", "up")}${row("`startLab({ nodes: 2 })` in a new process, with the import", "cold")}${row("`startLab({ nodes: 2 })`, after five labs in the same process", "cluster")}
With one node, \`startLab\` in a warm process takes ${ms("node").toFixed(0)} ms. A payment through the HTTP API costs a lab ${ms("pay").toFixed(0)} ms of CPU time.
Advancing a cluster of two nodes by a day on a virtual clock takes ${ms("day").toFixed(0)} ms.

The figures are medians of ${rounds.length} rounds of \`npm run bench -- --lab\`, on ${cpus().length} cores with ${measuredWith}.
The real programs run on tmpfs, without containers or a proxy.
`;
  return { section, isComplete: !skip };
}
