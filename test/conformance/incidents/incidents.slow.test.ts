import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { findDifferences } from "./find-differences.ts";
import { knownDifferences } from "./known-differences.ts";
import { predict } from "./predict.ts";
import { type Run, readIncident, readRecordings } from "./recordings.ts";

const recordings = readRecordings();

/** Backoffs and races differ between runs, in real lnd too, so most of these seeds must agree. */
const seeds = [1, 2, 3];
const majority = 2;

/** Returns what is wrong with one seed's prediction, compared with the closest real run. */
async function findProblems(name: string, realRuns: readonly Run[], seed: number) {
  const { run, outcome } = await predict(readIncident(name), seed);
  const [differences = []] = realRuns
    .map((real) => findDifferences(real, run))
    .toSorted((a, b) => a.length - b.length);
  const broken = outcome.verdicts.flatMap(({ expectation, problem }) =>
    problem === undefined ? [] : `${expectation}: ${problem}`,
  );
  const failedStep = broken.find((line) => line.startsWith("every step succeeds"));
  assert.equal(failedStep, undefined);
  const label = (line: string) => `seed ${seed}: ${line}`;
  return {
    differences: differences.map(label),
    unmet: [...broken, ...outcome.missing].map(label),
  };
}

test("every recorded incident has a scenario file, and every known difference an incident", () => {
  const files = readdirSync(new URL("scenarios", import.meta.url));
  assert.deepEqual(files.sort(), [...recordings.keys()].map((name) => `${name}.yaml`).sort());
  const unknown = Object.keys(knownDifferences).filter((name) => !recordings.has(name));
  assert.deepEqual(unknown, []);
});

for (const [name, realRuns] of recordings) {
  const isKnown = Object.hasOwn(knownDifferences, name);
  test(`${name}: the prediction ${isKnown ? "still differs from" : "agrees with"} real lnd`, async () => {
    const agreeing = [];
    const differing = [];
    for (const seed of seeds) {
      if (Math.max(agreeing.length, differing.length) >= majority) break;
      const problems = await findProblems(name, realRuns, seed);
      if (problems.differences.length === 0) agreeing.push(problems);
      else differing.push(problems);
    }
    if (isKnown) {
      assert.ok(agreeing.length < majority, "it agrees now; remove it from known-differences.ts");
      return;
    }
    const differences = differing.flatMap((problems) => problems.differences);
    assert.ok(agreeing.length >= majority, differences.join("\n"));
    // The expectations describe the recordings, so a run that agrees with one must meet them.
    const unmet = agreeing.flatMap((problems) => problems.unmet);
    assert.ok(unmet.length === 0, unmet.join("\n"));
  });
}
