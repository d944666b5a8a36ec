import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";

test("untilKnown rejects at its deadline or when the member stops, and resolves on an election", async () => {
  const cluster = new SimulatedCluster(1, 3);
  const { clock } = cluster;
  const [first, second] = cluster.members;
  assert.ok(first !== undefined && second !== undefined);
  const outcome = (wait: Promise<void>) =>
    wait.then(
      () => "known",
      (error: Error) => error.message,
    );
  const outcomes = Promise.all([
    outcome(first.process.leadership.untilKnown(clock.now() + 10)),
    outcome(second.process.leadership.untilKnown(Infinity)),
    outcome(first.process.leadership.untilKnown(Infinity)),
  ]);
  second.kill();
  await clock.advance(10_000);
  const [timedOut, stopped, elected] = await outcomes;
  assert.match(timedOut, /deadline exceeded/);
  assert.match(stopped, /stopped/);
  assert.equal(elected, "known");
});
