// Prints how many seeds find each worker's bug.
// Usage: node --import tsx --conditions=source test/race/measure-races.ts SEEDS CONCURRENCY WORKER…
import { tryRace } from "./try-seeds.ts";

const [seeds = "20", concurrency = "4", ...programs] = process.argv.slice(2);
const waiting = programs.flatMap((program) =>
  Array.from({ length: Number(seeds) }, (_, index) => ({ program, seed: index + 1 })),
);
const results = new Map<string, { caught: number; latestMs: number; missed: string[] }>();
const work = async () => {
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const { program, seed } = next;
    const { found, error } = await tryRace(program, seed);
    const row = results.get(program) ?? { caught: 0, latestMs: 0, missed: [] };
    results.set(program, row);
    if (found === undefined) row.missed.push(`${seed}${error === undefined ? "" : ` (${error})`}`);
    else {
      row.caught += 1;
      row.latestMs = Math.max(row.latestMs, found.afterMs);
    }
    const { kind, copies } = found?.moment ?? { kind: "nothing", copies: [] };
    console.error(`${program} ${seed}: ${kind} ${copies} ${Math.round(found?.afterMs ?? 0)}`);
  }
};
await Promise.all(Array.from({ length: Number(concurrency) }, work));
for (const [program, { caught, latestMs, missed }] of results) {
  const seconds = (latestMs / 1000).toFixed(1);
  console.log(`${program}: ${caught} of ${seeds}, within ${seconds} s; missed: ${missed}`);
}
