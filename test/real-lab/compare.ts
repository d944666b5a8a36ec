// Runs the same tests on real lnd and on its simulation, and fails if a verdict differs.
// Usage: npm run compare -- FOLDER [docs|flows|bugs [PATTERN]]. FOLDER has lnd and btcd.
import { resolve } from "node:path";
import { startLab } from "@leaderlab/lab-core";
import { findClosestRelease } from "@leaderlab/lnd-node/release";
import { compareOutcomes } from "./compare-outcomes.ts";
import { groups } from "./comparisons.ts";

const [folder, onlyGroup, pattern = "."] = process.argv.slice(2);
if (folder === undefined || !(onlyGroup === undefined || Object.hasOwn(groups, onlyGroup))) {
  console.error(`Usage: npm run compare -- FOLDER [${Object.keys(groups).join("|")} [PATTERN]]`);
  process.exit(2);
}
const filter = new RegExp(pattern);
const real = resolve(process.env["INIT_CWD"] ?? "", folder);
const lab = await startLab({ real, peers: [] });
const { program, nodes } = lab.status();
await lab.stop();
const lndVersion = findClosestRelease(nodes[0]?.version ?? "")?.version ?? "";
console.log(`Comparing ${program} with the simulation of ${lndVersion}.`);

const counts = { same: 0, different: 0, skipped: 0, unsupported: 0 };
for (const [name, run] of Object.entries(groups)) {
  if (name !== (onlyGroup ?? name)) continue;
  console.log(`\n${name}`);
  const simulated = await Array.fromAsync(run({ real: false, lndVersion }, filter));
  for await (const { result, text } of compareOutcomes(simulated, run({ real }, filter))) {
    counts[result] += 1;
    console.log(text);
  }
}
const { same, different, skipped, unsupported } = counts;
console.log(
  `\n${same} verdicts agree, ${different} differ, ${skipped} tests were skipped, and real lnd cannot run ${unsupported}.`,
);
process.exitCode = different === 0 && same > 0 ? 0 : 1;
