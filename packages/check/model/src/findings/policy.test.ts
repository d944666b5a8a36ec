import assert from "node:assert/strict";
import { test } from "node:test";
import { type Consequence, classifyImpact } from "./policy.ts";

const weighAll = (consequence: Consequence) =>
  [undefined, { condition: "c" }, { unread: "u" }].map((uncertainty) =>
    classifyImpact({ consequence, uncertainty }),
  );

test("lasting harm is an error, a warning under a condition, and not judged if a part is unread", () => {
  for (const consequence of ["standby-traffic", "split-brain", "no-recovery", "breach"] as const)
    assert.deepEqual(weighAll(consequence), ["error", "warning", "unjudged"]);
});

test("bounded harm is at most a note", () => {
  for (const consequence of ["delay", "unavoidable"] as const)
    assert.deepEqual(weighAll(consequence), ["note", "note", "unjudged"]);
});
