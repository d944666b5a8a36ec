import assert from "node:assert/strict";
import { test } from "node:test";
import { createPatch } from "./create-patch.ts";

test("a patch names its file without `./`, which git apply refuses", () => {
  for (const file of ["deploy/probe.sh", "./deploy/probe.sh", "./deploy/./probe.sh"]) {
    const { diff } = createPatch({ file, text: "a\n" }, "b\n", { before: [], after: [] });
    assert.deepEqual(diff.split("\n").slice(0, 2), ["--- deploy/probe.sh", "+++ deploy/probe.sh"]);
  }
});
