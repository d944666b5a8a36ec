import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock";
import { startLab } from "../../../../apps/public-api/src/index.ts";

test("a wait outlasts an outage that the test ends itself after 5 s", async (t) => {
  const lab = await startLab({ nodes: 1 });
  // A test runner would pass `done` to a hook that declares a parameter.
  assert.equal(lab.stop.length, 0);
  t.after(() => lab.stop());
  const node = lab.node("lnd");
  await node.kill();
  const outage = createRealClock()
    .sleep(5000)
    .then(() => node.start());
  const [leader] = await Promise.all([lab.waitForLeader(), outage]);
  assert.equal(leader.name, node.name);
});
