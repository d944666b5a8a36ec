import assert from "node:assert/strict";
import { test } from "node:test";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import {
  type HeldState,
  heldStates,
  type Probe,
  type ProbeRun,
  shells,
  type TruthTable,
} from "@leaderlab/check-model";
import { truthTable } from "@leaderlab/check-probes";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { lncliInProcess } from "../../apps/cli/src/lncli/lncli-in-process.ts";
import { type Fixture, fixtures } from "../../packages/check/core/src/testing/fixtures.ts";
import { judgeFile } from "../../packages/check/lint/src/analysis/judge-file.ts";
import { needs, parts } from "../harness/required-part.ts";

const { curl, jq, nc, dash, bash, busybox } = parts;
const options = { ...needs(curl, jq, nc, dash, bash, busybox), timeout: 280_000, concurrency: 2 };
const clock = createRealClock();
const random = createSystemRandom();
const settings = { clock, random, lncli: lncliInProcess({ clock, random }), shells };
/** Generous, so that the results do not depend on the machine's load. */
const patience = 3;
const waiterLimitMs = 8000;

/** Returns the probe that a fixture tests. */
async function probeOf({ source, kind, contract, role }: Fixture): Promise<Probe> {
  const { containers } = await judgeFile(source, { kind, contract });
  const probe = containers.flatMap(({ probes }) => probes).find((one) => one.role === role);
  return probe ?? assert.fail(`no ${role} probe is read in ${source.file}`);
}

/**
 * Returns a run's expected result: `+`, `-` or `?`. Changed certificates and slow nodes have no
 * fixed expectation.
 */
function verdictOfRun(
  { states, others = {}, variants = [] }: Fixture,
  state: HeldState,
  variant: string,
) {
  const [, of] = variants.find(([words]) => variant.includes(words)) ?? ["", states];
  const place = heldStates.indexOf(state === "migrating" ? "WAITING_TO_START" : state);
  if (place < of.length) return of.charAt(place);
  if (state === "tls-changed" || state === "slow") return "?";
  return others[state] ?? "-";
}

/** Describes an unexpected result of a run. */
function surprise(
  fixture: Fixture,
  state: HeldState,
  { variant, outcome, exitCode, output }: ProbeRun,
) {
  const expected = verdictOfRun(fixture, state, variant);
  const isSurprise = expected !== "?" && (expected === "+") !== (outcome === "success");
  return isSurprise ? [`${state} (${variant}): ${outcome}, exit code ${exitCode}: ${output}`] : [];
}

const surprises = (fixture: Fixture, { rows }: TruthTable) =>
  rows.flatMap(({ state, runs }) => runs.flatMap((run) => surprise(fixture, state, run)));

test("real-world probes give their known result in each state", options, async (t) => {
  const lab = await startHeldLab({ clock, random });
  t.after(() => lab.stop());
  await Promise.all(
    fixtures.map((fixture) =>
      t.test(`${fixture.id}, ${fixture.description}`, async () => {
        const probe = await probeOf(fixture);
        const table = await truthTable(probe, lab, {
          ...settings,
          contract: fixture.contract,
          waiterLimitMs,
          patience,
        });
        assert.deepEqual(surprises(fixture, table), []);
      }),
    ),
  );
});
