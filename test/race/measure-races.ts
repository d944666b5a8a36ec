// Prints how many seeds find each worker's bug. Without workers, it measures those in workers/second-set: SEEDS races
// of each faulty one, and five times as many of the correct ones together.
// Usage: node --import tsx --conditions=source test/race/measure-races.ts [SEEDS [CONCURRENCY [WORKER…]]]
import { readdirSync } from "node:fs";
import { availableParallelism, loadavg } from "node:os";
import { tryRace } from "./try-seeds.ts";

const [seeds = "20", concurrency = "4", ...named] = process.argv.slice(2);
const listSet = (prefix: string) =>
  readdirSync(new URL("workers/second-set/", import.meta.url))
    .filter((name) => name.startsWith(prefix))
    .map((name) => `second-set/${name}`);
const faulty = named.length > 0 ? named : listSet("wrong_");
const correct = named.length > 0 ? [] : listSet("right_");
/** Spreads this many races over the programs, each of which gets the seeds from 1 on. */
const spread = (programs: readonly string[], count: number) =>
  Array.from({ length: programs.length > 0 ? count : 0 }, (_, index) => ({
    program: programs[index % programs.length] ?? "",
    seed: Math.floor(index / programs.length) + 1,
  }));
const waiting = [
  ...spread(correct, 5 * Number(seeds)),
  ...spread(faulty, faulty.length * Number(seeds)),
];
const results = new Map<string, Record<"failed" | "passed" | "inconclusive", number[]>>();
const loads: number[] = [];

async function work(): Promise<void> {
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const { program, seed } = next;
    const { found, error } = await tryRace(program, seed, { isCorrect: correct.includes(program) });
    const row = results.get(program) ?? { failed: [], passed: [], inconclusive: [] };
    results.set(program, row);
    const verdict = error === undefined ? "passed" : "inconclusive";
    row[found === undefined ? verdict : "failed"].push(seed);
    loads.push(loadavg()[0] ?? 0);
    console.error(`${program} ${seed}: ${JSON.stringify(found ?? error ?? "pass")}`);
  }
}

await Promise.all(Array.from({ length: Number(concurrency) }, work));
for (const [program, row] of [...results].toSorted(([a], [b]) => a.localeCompare(b))) {
  const counts = Object.entries(row).map(([verdict, list]) => `${list.length} ${verdict}`);
  const unexpected = [
    ...(correct.includes(program) ? row.failed : row.passed),
    ...row.inconclusive,
  ];
  console.log(
    `${program}: ${counts.join(", ")}; unexpected seeds: ${unexpected.join(" ") || "none"}`,
  );
}
const meanLoad = loads.reduce((sum, load) => sum + load, 0) / loads.length;
console.log(
  `load average: mean ${meanLoad.toFixed(1)}, highest ${Math.max(...loads).toFixed(1)}, on ${availableParallelism()} cores`,
);
