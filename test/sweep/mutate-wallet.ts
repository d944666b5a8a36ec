// Measures how many random one-line changes to the sample wallet fail the standard flows.
// Usage: node test/sweep/mutate-wallet.ts [SEED [COUNT]]. SWEEP=all sweeps every flow.
import { sampleMutants } from "../../scripts/mutants/sample-mutants.mjs";
import { readExample, startExample } from "./copy-example.ts";

/** A run mostly waits, so several fit on one core. */
const concurrency = 4;
const [seed = 1, count = 40] = process.argv.slice(2).map(Number);
const original = readExample("wallet.mjs");
const mutants = sampleMutants([{ file: "wallet.mjs", text: original }], { seed, count });
const queue = [...mutants];
let caughtCount = 0;

/** Returns the flow in which a wallet first fails, or undefined if it passes. */
async function findFailure(text: string): Promise<string | undefined> {
  await using started = startExample(["flows.test.mjs"], {
    wallet: [[original, text]],
    env: { SWEEP: process.env["SWEEP"] ?? "" },
  });
  const { example } = started;
  const line = await example.line(/✖|^ℹ fail 0/);
  return line.includes("✖") ? line.trim().replace(/^✖ | \(.*/g, "") : undefined;
}

async function work(): Promise<void> {
  for (let mutant = queue.shift(); mutant; mutant = queue.shift()) {
    const failure = await findFailure(mutant.text);
    if (failure !== undefined) caughtCount += 1;
    const verdict = failure === undefined ? "MISSED" : `caught by ${failure}`;
    console.log(`line ${mutant.line}: ${verdict}\n  - ${mutant.before}\n  + ${mutant.after}`);
  }
}

await Promise.all(Array.from({ length: concurrency }, work));
console.log(`\n${caughtCount} of ${mutants.length} changes caught, seed ${seed}`);
