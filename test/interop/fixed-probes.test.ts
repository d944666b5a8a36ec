import assert from "node:assert/strict";
import { test } from "node:test";
import { breaks, fixFile, lintFile, shells, type TrafficContract } from "@leaderlab/check";
import { startHeldLab } from "@leaderlab/check/lab";
import { truthTable } from "@leaderlab/check/run";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { lncliInProcess } from "../../apps/cli/src/lncli/lncli-in-process.ts";
import { fixtures } from "../../packages/check/src/testing/fixtures.ts";
import { needs, parts } from "../harness/required-part.ts";

const { dash, bash, busybox } = parts;
const options = { ...needs(dash, bash, busybox), timeout: 280_000, concurrency: 2 };
const clock = createRealClock();
const random = createSystemRandom();
/** Generous, so that the results do not depend on the machine's load. */
const patience = 3;

/**
 * The guide's probe under both contracts, a probe that was not a script, and one that causes
 * restarts.
 */
const fixed: readonly (readonly [id: string, contract: TrafficContract])[] = [
  ["F1", "leader"],
  ["F1", "serving"],
  ["F12", "serving"],
  ["F3L", "serving"],
];

test("a fixed probe meets the contract in every state and every shell", options, async (t) => {
  const lab = await startHeldLab({ clock, random });
  t.after(() => lab.stop());
  await Promise.all(
    fixed.map(([id, contract]) =>
      t.test(`${id}, ${contract}`, async () => {
        const fixture = fixtures.find((one) => one.id === id) ?? assert.fail(id);
        const { text } = fixFile(fixture.source, { contract });
        const { findings } = lintFile({ ...fixture.source, text }, { contract });
        const faults = findings.filter(({ severity }) => severity !== "note");
        assert.deepEqual(faults, []);
        // `patience` extends the probe's timeout, but not a one-second `timeout` in its command.
        const patientText = text.replaceAll("timeout 1 ", `timeout ${patience} `);
        const { containers } = lintFile({ ...fixture.source, text: patientText }, { contract });
        const probes = containers.flatMap((container) => container.probes);
        const probe = probes.find(({ role }) => role === fixture.role) ?? assert.fail();
        const lncli = lncliInProcess({ clock, random });
        const settings = { clock, random, lncli, shells, contract, patience };
        const { rows } = await truthTable(probe, lab, settings);
        assert.deepEqual(rows.filter(breaks), []);
      }),
    ),
  );
});
