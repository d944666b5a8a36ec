import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import { judgeFile, proposeFixes, ruleTable } from "@leaderlab/check-lint";
import { breaks, shells } from "@leaderlab/check-model";
import { truthTable } from "@leaderlab/check-probes";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import { lncliInProcess } from "../../apps/cli/src/lncli/lncli-in-process.ts";
import { fixtures } from "../../packages/check/core/src/testing/fixtures.ts";
import { needs, parts } from "../harness/required-part.ts";

const { dash, bash, busybox, anyPython } = parts;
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
        const { text } = await proposeFixes(fixture.source, { contract });
        const { findings } = await judgeFile({ ...fixture.source, text }, { contract });
        // `patience` extends the probe's timeout, so extend the command's own limit with it.
        const patient = text.replace(/(?<=timeout )\d+/g, (limit) => `${Number(limit) * patience}`);
        const { containers } = await judgeFile({ ...fixture.source, text: patient }, { contract });
        const faults = findings.filter(({ severity }) => severity !== "note");
        assert.deepEqual(faults, []);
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

/**
 * Runs a probe in BusyBox, with a stand-in for lncli, and prints the number of its orphans. A subreaper
 * inherits them as a container's PID 1 does, and needs no privileges.
 */
const orphanCounter = `
import ctypes, os, shutil, subprocess, sys, tempfile
PR_SET_CHILD_SUBREAPER = 36
assert ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) == 0
with tempfile.TemporaryDirectory() as path:
    for applet in ["sh", "timeout", "grep"]:
        os.symlink(shutil.which("busybox"), f"{path}/{applet}")
    with open(f"{path}/lncli", "w") as lncli:
        lncli.write("#!/bin/sh\\necho SERVER_ACTIVE synced_to_chain: true\\n")
    os.chmod(f"{path}/lncli", 0o755)
    subprocess.run(["sh", "-c", sys.argv[1]], env={"PATH": path}, check=True)
orphans = 0
try:
    while os.wait():
        orphans += 1
except ChildProcessError:
    print(orphans)
`;

async function countOrphans(command: string): Promise<number> {
  const { stdout } = await promisify(execFile)(anyPython.program, ["-c", orphanCounter, command]);
  return Number(stdout);
}

const findCommand = (text: string) =>
  /(?:timeout \d+ )?lncli (?:state|getinfo) (?:\| grep -q [\w.*]*\w|>\/dev\/null)/.exec(text)?.[0];

const pod = (check: string) => ({
  file: "lnd.yaml",
  text: `{apiVersion: v1, kind: Pod, metadata: {name: lnd}, spec: {containers: [{name: lnd, image: lightninglabs/lnd,
    readinessProbe: {exec: {command: [sh, -c, "${check}"]}, timeoutSeconds: 5}}]}}`,
});
const service = (check: string) => ({
  file: "compose.yaml",
  text: `services: {lnd: {image: lightninglabs/lnd, healthcheck: {test: "${check}"}}}`,
});
const withBusybox = needs(busybox, anyPython);
const serving = { contract: "serving" } as const;

test("PROBE025 reports a probe if it leaves an orphan in BusyBox", withBusybox, async () => {
  for (const [wrapper, orphans] of [
    ["", 0],
    ["timeout 4 ", 1],
  ] as const) {
    const check = `${wrapper}lncli state | grep -q SERVER_ACTIVE`;
    assert.equal(await countOrphans(check), orphans);
    for (const source of [pod(check), service(check)]) {
      const { findings } = await judgeFile(source, serving);
      assert.equal(findings.filter(({ rule }) => rule === "PROBE025").length, orphans);
    }
  }
});

test("advice and fixes leave no orphan without a reaper for it", withBusybox, async () => {
  const texts = Object.values(ruleTable).map(({ advice }) => advice);
  for (const source of [pod("lncli state"), service("lncli state")]) {
    const { findings } = await judgeFile(source, serving);
    texts.push(...findings.map(({ advice }) => advice), (await proposeFixes(source, serving)).text);
  }
  const withCommand = texts.filter((text) => findCommand(text) !== undefined);
  assert.ok(withCommand.length > 15, `only ${withCommand.length} commands were found`);
  for (const command of new Set(withCommand.map(findCommand))) {
    if ((await countOrphans(command ?? "")) === 0) continue;
    for (const text of withCommand.filter((item) => findCommand(item) === command))
      assert.match(text, /reaps orphans|shareProcessNamespace: true|init: true/);
  }
});
