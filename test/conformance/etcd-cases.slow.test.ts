import assert from "node:assert/strict";
import { after, test } from "node:test";
import { watchRefusals } from "@leaderlab/etcd-core";
import { targetName } from "../harness/etcd-target.ts";
import { stepsOf } from "./case-run.ts";
import { CaseTarget, trialsOf } from "./case-target.ts";
import { caseGroups } from "./cases/all-cases.ts";
import type { Case, Refusal } from "./cases/case.ts";
import type { Plain } from "./plain-message.ts";
import { wireErrors } from "./wire-errors.ts";

/** Only a group that hangs reaches this timeout. */
const timeout = 240_000;

/** Cases alternate between gRPC and JSON. In thorough mode and on a real etcd, they use both. */
const isThorough = process.env["LEADERLAB_THOROUGH"] === "1" || targetName !== "ours";
const someTrials = (one: Case, index: number) => {
  const trials = trialsOf(one);
  return isThorough ? trials : trials.slice(index % trials.length).slice(0, 1);
};

// The groups share their servers, because a start costs as much as dozens of cases.
const target = new CaseTarget(targetName);
after(() => target[Symbol.asyncDispose]());

for (const [group, cases] of Object.entries(caseGroups)) {
  test(`what clients of etcd rely on: ${group}, on ${targetName}`, { timeout }, async (t) => {
    for (const trial of cases.flatMap(someTrials)) {
      const reason = target.skipReason(trial.case);
      const skip = reason === undefined ? false : `on purpose: ${reason}`;
      await t.test(`${trial.case.name} (${trial.transport})`, { skip }, async () => {
        const { problem } = await target.try(trial);
        if (problem !== undefined) assert.fail(problem);
      });
    }
  });
}

const all = Object.values(caseGroups).flat();

test("case names are unique", () => {
  const names = all.map(({ name }) => name);
  assert.deepEqual(
    names.filter((name, index) => names.indexOf(name) !== index),
    [],
  );
});

test("every error in etcd's table has a case, or a reason why it cannot occur", () => {
  const shown = new Set(all.flatMap(refusalsOf).map(String));
  const rows = wireErrors.filter(({ shownBy }) => typeof shownBy === "string");
  const missing = rows.map(({ refusal }) => String(refusal)).filter((row) => !shown.has(row));
  assert.deepEqual(missing, []);
});

test("every reason for rejecting a watcher has a case", () => {
  const shown = new Set(all.flatMap(messagesOf).map((message) => message["cancel_reason"]));
  assert.deepEqual(
    Object.values(watchRefusals).filter((text) => !shown.has(text)),
    [],
  );
});

function refusalsOf(one: Case): Refusal[] {
  return stepsOf(one).flatMap((step) => {
    if ("refusal" in step && step.refusal !== undefined) return [step.refusal];
    return "ends" in step && step.ends !== "OK" ? [step.ends] : [];
  });
}

function messagesOf(one: Case): readonly Plain[] {
  return stepsOf(one).flatMap((step) => {
    if ("reported" in step) return Object.values(step.reported).flat();
    return "next" in step ? step.next : [];
  });
}
