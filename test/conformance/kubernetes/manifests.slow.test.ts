import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { checkManifest, findDifferences, predict } from "./predict.ts";
import { readManifest, readManifestRuns } from "./recordings.ts";

const runs = readManifestRuns();
const names = [...new Set(runs.map(({ manifest }) => manifest))];

test("every manifest has a recorded run, and every run a manifest", () => {
  const files = readdirSync(new URL("manifests", import.meta.url));
  assert.deepEqual(files.sort(), names.map((name) => `${name}.yaml`).sort());
});

for (const name of names) {
  test(`check predicts what Kubernetes did with ${name}`, async () => {
    const predicted = predict(await checkManifest(readManifest(name)));
    for (const run of runs.filter(({ manifest }) => manifest === name)) {
      const differences = findDifferences(run.outcome, predicted);
      assert.deepEqual(
        differences.map((text) => text.split(" ")[0]),
        run.knownDifferences ?? [],
        differences.join("\n"),
      );
    }
  });
}
