import assert from "node:assert/strict";
import { test } from "node:test";
import { mainDifferences } from "../../../scripts/fidelity/main-differences.ts";
import { failovers } from "./failovers.ts";
import { playIncident } from "./network.ts";
import { differingFacts, readAgreedFacts } from "./recordings.ts";
import { splitBrains } from "./split-brains.ts";

const incidents = { ...failovers, ...splitBrains };
const seeds = process.env["LEADERLAB_THOROUGH"] ? [1, 2, 3, 4, 5] : [1];

for (const [name, facts] of readAgreedFacts()) {
  if (Object.keys(facts).length === 0) continue;
  test(`${name} goes as on real lnd, apart from the listed differences`, async () => {
    const incident = incidents[name] ?? assert.fail("the recording has no steps here");
    const known = differingFacts[name];
    if (known) assert.ok(known.entry in mainDifferences);
    for (const seed of seeds) {
      const { seen } = await playIncident(incident, seed);
      for (const [label, real] of Object.entries(facts)) {
        const message = `seed ${seed}, ${label}: ${JSON.stringify({ real, here: seen[label] })}`;
        assert.ok(label in seen, message);
        if (known?.labels.includes(label)) assert.notDeepEqual(seen[label], real, message);
        else assert.deepEqual(seen[label], real, message);
      }
    }
  });
}
