import assert from "node:assert/strict";
import { test } from "node:test";
import { searchTimings } from "@leaderlab/experiments/worst-case";
import { exampleIncident } from "./incident-input.ts";
import { toTimingSettings, validateIncident } from "./incident-setup.ts";
import { runTrial } from "./run-trial.ts";

for (const backend of ["etcd", "postgres"]) {
  test(`the page finds the split brain that \`timing\` finds, on ${backend}`, async () => {
    const form = { conf: `db.backend=${backend}`, nodes: "2", broke: "cut", seconds: "300" };
    const setup = await validateIncident({ ...exampleIncident, ...form });
    const { worst } = await searchTimings(toTimingSettings(setup), { seeds: 1 }, ["overlapCut"]);
    const { harm } = await runTrial({ setup, phase: 0 });
    const expectedMs = worst.overlapCut?.ms ?? assert.fail();
    assert.equal(expectedMs > 60_000, backend === "etcd");
    assert.ok(
      Math.abs(harm.twoLeadersMs - expectedMs) < 1000,
      `${harm.twoLeadersMs}, ${expectedMs}`,
    );
  });
}

test("a slow takeover lengthens the simulated downtime", async () => {
  const form = { takeover: "2700", nodes: "2", broke: "kill" };
  const setup = await validateIncident({ ...exampleIncident, ...form });
  const { noInvoiceMs } = (await runTrial({ setup, phase: 0 })).harm;
  assert.ok(noInvoiceMs > 2_760_000 && noInvoiceMs < 2_810_000, String(noInvoiceMs));
});
