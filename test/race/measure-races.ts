// Races every worker and mutant in this folder with default settings, and prints the verdicts of each, and the totals for packages/tools/race/README.md.
// Each result is appended to --results as it comes. A run that finds results there continues where they end.
//
// node test/race/measure-races.ts --results FILE
//   [--faulty SEEDS] [--mutants SEEDS] [--correct SEEDS] [--concurrency RACES] [--only REGEXP]
//
// The published figures use --faulty 3 --mutants 3 --correct 12 --concurrency 8. Each race is one
// default round with 3 copies and a TTL of 3 s, on the built-in etcd or a real Redis or Postgres.
// Most of the bugs were made by removing one safeguard from a correct worker.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { availableParallelism, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { createRealClock } from "@leaderlab/clock/real";
import { killAllGroups } from "@leaderlab/processes";
import { BackendServers } from "./backend-servers.ts";
import { type Mutant, mutants } from "./mutants.ts";
import { correctWorkers, faultyWorkers, raceWorker } from "./race-worker.ts";

interface Row {
  readonly group: string;
  readonly label: string;
  readonly subject: string | Mutant;
  readonly isCorrect: boolean;
  readonly seeds: number;
}

interface Result {
  readonly label: string;
  readonly seed: number;
  readonly verdict: "fail" | "pass" | "inconclusive";
  readonly wallMs: number;
  readonly load: number;
  /** The first violation, or the reason for an inconclusive verdict. */
  readonly detail: unknown;
}

const { values } = parseArgs({
  options: {
    results: { type: "string" },
    faulty: { type: "string", default: "5" },
    mutants: { type: "string", default: "5" },
    correct: { type: "string", default: "100" },
    concurrency: { type: "string", default: "8" },
    only: { type: "string", default: "" },
  },
});

function readCount(name: "faulty" | "mutants" | "correct" | "concurrency"): number {
  if (!/^\d+$/.test(values[name])) throw new Error(`--${name} takes a whole number.`);
  return Number(values[name]);
}

function listRows(): readonly Row[] {
  const toRow = (group: "faulty" | "correct") => (worker: string) => ({
    group,
    label: `\`${worker}\``,
    subject: worker,
    isCorrect: group === "correct",
    seeds: readCount(group),
  });
  const mutantRows = mutants.map((mutant) => {
    const { worker, name, equivalent } = mutant;
    return {
      group: equivalent ? "equivalent mutant" : "mutant",
      label: `\`${worker}\` ${name}${equivalent ? `: ${equivalent}` : ""}`,
      subject: mutant,
      isCorrect: equivalent !== undefined,
      seeds: readCount("mutants"),
    };
  });
  return [
    ...faultyWorkers.map(toRow("faulty")),
    ...mutantRows.filter(({ isCorrect }) => !isCorrect),
    ...mutantRows.filter(({ isCorrect }) => isCorrect),
    ...correctWorkers.map(toRow("correct")),
  ].filter(({ label, seeds }) => seeds > 0 && new RegExp(values.only).test(label));
}

function readResults(path: string): readonly Result[] {
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n") : [];
  return lines.filter((line) => line !== "").map((line) => JSON.parse(line) as Result);
}

/** Runs the races that have no result yet. Each seed is run for all rows before the next, so a partial run is even. */
async function runMissing(rows: readonly Row[], path: string): Promise<void> {
  const done = new Set(readResults(path).map(({ label, seed }) => `${label} ${seed}`));
  const waiting = rows
    .flatMap((row) => Array.from({ length: row.seeds }, (_, index) => ({ row, seed: index + 1 })))
    .filter(({ row, seed }) => !done.has(`${row.label} ${seed}`))
    .toSorted((a, b) => a.seed - b.seed);
  const clock = createRealClock();
  await using servers = new BackendServers();
  let isInterrupted = false;
  const interrupt = () => {
    isInterrupted = true;
    void servers[Symbol.asyncDispose]().finally(() => process.exit(130));
  };
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  const work = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const { row, seed } = next;
      const { label, subject, isCorrect } = row;
      const startMs = clock.now();
      const { found, error } = await raceWorker(subject, seed, servers, { isCorrect });
      if (isInterrupted) return;
      const verdict = found ? "fail" : error ? "inconclusive" : "pass";
      const [load = 0] = loadavg();
      const wallMs = Math.round(clock.now() - startMs);
      const result: Result = { label, seed, verdict, wallMs, load, detail: found ?? error };
      appendFileSync(path, `${JSON.stringify(result)}\n`);
      console.error(`${verdict}: ${label}, seed ${seed}; ${waiting.length} races to start`);
    }
  };
  await Promise.all(Array.from({ length: readCount("concurrency") }, work));
}

function renderTable(rows: readonly Row[], results: readonly Result[]): string {
  const select = ({ label, seeds }: Row) =>
    results.filter((result) => result.label === label && result.seed <= seeds);
  const countVerdicts = (selected: readonly Result[]) =>
    ["fail", "inconclusive", "pass"]
      .map((verdict) => selected.filter((result) => result.verdict === verdict).length)
      .join(" | ");
  const lines = rows.map(
    (row) => `| ${row.group} | ${row.label} | ${countVerdicts(select(row))} |`,
  );
  const totals = [...new Set(rows.map(({ group }) => group))].map((group) => {
    const members = rows.filter((row) => row.group === group);
    return `| ${group} | ${members.length} | ${countVerdicts(members.flatMap(select))} |`;
  });
  const counted = rows.flatMap(select);
  const loads = counted.map(({ load }) => load);
  const meanLoad = loads.reduce((sum, load) => sum + load, 0) / loads.length;
  const passes = counted.filter(({ verdict }) => verdict === "pass").map(({ wallMs }) => wallMs);
  const medianMs = passes.toSorted((a, b) => a - b)[Math.floor(passes.length / 2)];
  const duration = medianMs ? ` The median pass took ${Math.round(medianMs / 1000)} s.` : "";
  return [
    "| group | worker | fail | inconclusive | pass |",
    "|---|---|---|---|---|",
    ...lines,
    "",
    `${counted.length} races on ${availableParallelism()} cores, with a load average of ${meanLoad.toFixed(1)}, and ${Math.max(...loads).toFixed(1)} at its highest.${duration}`,
    "",
    "| group | workers | fail | inconclusive | pass |",
    "|---|---|---|---|---|",
    ...totals,
  ].join("\n");
}

if (values.results === undefined) throw new Error("Pass --results FILE.");
process.on("exit", killAllGroups);
const rows = listRows();
if (rows.length === 0) throw new Error("The flags select no worker.");
await runMissing(rows, values.results);
console.log(renderTable(rows, readResults(values.results)));
