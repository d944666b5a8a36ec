import assert from "node:assert/strict";
import { test } from "node:test";
import { detectFileKind } from "@leaderlab/check-formats";
import { judgeFile } from "@leaderlab/check-lint";
import { execProbe, manifest } from "@leaderlab/check-lint/testing";
import { ruleIds, SourceError } from "@leaderlab/check-model";
import { fixtures } from "../testing/fixtures.ts";
import { isProblem } from "../testing/is-problem.ts";

const linted = await Promise.all(
  fixtures.map(async (fixture) => {
    const { source, contract } = fixture;
    const { findings, containers, notices } = await judgeFile(source, { contract });
    const problems = findings.filter(isProblem);
    return { ...fixture, problems, containers, notices };
  }),
);

for (const id of ruleIds) {
  test(`${id} is found in the checks that break it, and in no other`, () => {
    const broken = linted.filter(({ rules }) => rules.includes(id));
    const found = linted.filter(({ problems }) => problems.some(({ rule }) => rule === id));
    assert.deepEqual(
      found.map((fixture) => fixture.id),
      broken.map((fixture) => fixture.id),
    );
  });
}

for (const { id, description, kind, source, role, problems, containers, notices } of linted) {
  test(`${id} is read as ${kind}: ${description}`, () => {
    assert.equal(detectFileKind(source).name, kind);
    assert.ok(containers.flatMap(({ probes }) => probes).some((probe) => probe.role === role));
    // A fixture has a probe, but not its node's configuration.
    assert.deepEqual(
      notices.filter(({ rule }) => rule !== "ROUTE003"),
      [],
    );
    for (const { position } of problems) assert.equal(position?.file, source.file);
  });
}

const rulesOf = async (file: string, text: string) =>
  (await judgeFile({ file, text }, { contract: "serving" })).findings.flatMap(
    ({ rule, severity }) => (isProblem({ rule, severity }) ? [`${rule} ${severity}`] : []),
  );
const good = "lncli state | grep -q SERVER_ACTIVE";

test("the sh of lnd's own image, which is Alpine's, has pipefail; that of an unknown image may not", async () => {
  const probe = execProbe(`set -o pipefail; ${good}`);
  const image = "lightninglabs/lnd:v0.18.3-beta";
  assert.deepEqual(await rulesOf("a.yaml", manifest({ image, probe })), []);
  assert.deepEqual(await rulesOf("a.yaml", manifest({ probe })), ["PROBE003 warning"]);
});

test("a liveness probe restarts no standby whose startup probe has not passed", async () => {
  const liveness = { field: "livenessProbe", probe: execProbe(good) } as const;
  assert.deepEqual(await rulesOf("a.yaml", manifest(liveness)), ["PROBE006 error"]);
  const startup = `startupProbe: {exec: {command: [sh, -c, "${good}"]}, failureThreshold: 540}`;
  assert.deepEqual(await rulesOf("a.yaml", manifest({ ...liveness, more: [startup] })), [
    "PROBE007 error",
  ]);
});

test("a field of getinfo that lnd always has is found once it answers, which may be too early", async () => {
  assert.deepEqual(
    await rulesOf("ready.sh", "#!/bin/sh\nlncli getinfo | grep -q identity_pubkey\n"),
    ["PROBE010 note"],
  );
});

test("an lnd.conf is recognised by its name, also when every setting in it is a comment", async () => {
  const linted = await judgeFile(
    { file: "sample-lnd.conf", text: "[cluster]\n; cluster.id=a\n" },
    { contract: "serving" },
  );
  assert.equal(linted.kind, "lnd.conf");
});

test("with the contract synced, a probe has to ask for more than the state", async () => {
  const found = async (command: string) =>
    (
      await judgeFile(
        { file: "a.yaml", text: manifest({ probe: execProbe(command) }) },
        { contract: "synced" },
      )
    ).findings.flatMap(({ rule, severity }) => (severity === "note" ? [] : [rule]));
  assert.deepEqual(await found(good), ["PROBE019"]);
  assert.deepEqual(await found("lncli getinfo | grep -q 'synced_to_chain.*true'"), []);
});

const kindOf = (file: string, text: string) => detectFileKind({ file, text }).name;

test("a manifest is recognised by apiVersion and kind, also after an empty document", async () => {
  assert.equal(
    kindOf("all.yaml", "---\n# nothing\n---\napiVersion: v1\nkind: Pod\n"),
    "kubernetes",
  );
});

test("a compose file is recognised by its services", async () => {
  assert.equal(kindOf("stack.yml", "services:\n  lnd:\n    image: lnd\n"), "compose");
});

test("a script is recognised by its first line, its name, or the programs that it calls", async () => {
  assert.equal(kindOf("wait", "#!/usr/bin/env bash\ntrue\n"), "script");
  assert.equal(kindOf("wait.sh", "true\n"), "script");
  assert.equal(kindOf("command", "lncli state | grep -q SERVER_ACTIVE"), "script");
});

test("invalid YAML in a manifest is reported as such, with its position", async () => {
  const source = { file: "lnd.yaml", text: "apiVersion: v1\nkind: Pod\nspec: [\n" };
  await assert.rejects(
    async () => await judgeFile(source, { contract: "serving" }),
    (error) => error instanceof SourceError && error.position?.line === 4,
  );
});

test("YAML of another kind is refused with a list of the supported kinds", async () => {
  assert.throws(
    () => detectFileKind({ file: "x.yaml", text: "a: 1\n" }),
    /name one with --kind: kubernetes/,
  );
});
