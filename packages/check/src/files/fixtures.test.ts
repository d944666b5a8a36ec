import assert from "node:assert/strict";
import { test } from "node:test";
import { ruleIds } from "../findings/rules/rule-id.ts";
import { judgeFile } from "../judge-file.ts";
import { fixtures } from "../testing/fixtures.ts";
import { fileKindOf } from "./file-kinds.ts";

const linted = await Promise.all(
  fixtures.map(async (fixture) => {
    const { source, contract } = fixture;
    const { findings, containers, notices } = await judgeFile(source, { contract });
    const problems = findings.filter(({ severity }) => severity !== "note");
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
    assert.equal(fileKindOf(source).name, kind);
    assert.ok(containers.flatMap(({ probes }) => probes).some((probe) => probe.role === role));
    assert.deepEqual(notices, []);
    for (const { position } of problems) assert.equal(position?.file, source.file);
  });
}
