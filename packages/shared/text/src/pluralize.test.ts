import assert from "node:assert/strict";
import { test } from "node:test";
import { pluralize } from "./pluralize.ts";

test("only a count of one takes the singular", () => {
  assert.deepEqual(
    [0, 1, 2].map((count) => pluralize(count, "fault")),
    ["0 faults", "1 fault", "2 faults"],
  );
  assert.equal(pluralize(2, "copy", "copies"), "2 copies");
});
