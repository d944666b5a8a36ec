import assert from "node:assert/strict";
import { test } from "node:test";
import { LabError, startLab } from "leaderlab";

test("a channel needs a peer that runs", async (t) => {
  const lab = await startLab();
  t.after(() => lab.stop());
  await lab.node("alice").stop();
  const error = await lab.openChannel("lnd:alice=100000").catch((error) => error);
  assert.ok(error instanceof LabError);
  assert.equal(error.code, "LAB_UNAVAILABLE");
});
