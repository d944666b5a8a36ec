/**
 * Generates packages/cluster/experiments/scenarios/scenario.schema.json, which editors use to validate and
 * autocomplete scenario files. `npm run gen` runs this script, and a test next to the scenarios
 * fails if the file is stale.
 */
import { writeFileSync } from "node:fs";
import { scenarioJsonSchema } from "@leaderlab/experiments/scenarios";

const file = new URL(
  "../packages/cluster/experiments/scenarios/scenario.schema.json",
  import.meta.url,
);
writeFileSync(file, `${JSON.stringify(scenarioJsonSchema(), null, 2)}\n`);
