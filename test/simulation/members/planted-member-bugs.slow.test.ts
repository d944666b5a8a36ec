import assert from "node:assert/strict";
import { test } from "node:test";
import { plantedMemberBugs } from "./planted-member-bugs.ts";
import { runMembers } from "./run-members.ts";

for (const bug of plantedMemberBugs) {
  test(`a run with faults finds that ${bug.name}`, async () => {
    await assert.rejects(runMembers(bug.seed, bug), { rule: bug.breaks });
  });
}
