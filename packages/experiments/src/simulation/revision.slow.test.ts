import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { simulationRevision, timelineEventLine } from "@leaderlab/lnd-cluster/state";
import { drawSchedule } from "./chaos.ts";
import { simulate } from "./simulate.ts";

/** The revision, and what its events of one seed hash to. If the events change, raise the revision and update both. */
const expected = { revision: 10, events: "c8fe8822c5b1e0a9" };

test("a seed gives the events of its simulation revision", async () => {
  const options = { seed: 7, nodes: 3, ttlSeconds: 10, durationMs: 1_800_000 };
  const hash = createHash("sha256");
  await simulate(options, drawSchedule({ ...options, profile: "chaos" }), {
    onEvent: (event) => hash.update(timelineEventLine(event)),
  });
  const events = hash.digest("hex").slice(0, 16);
  assert.deepEqual({ revision: simulationRevision, events }, expected);
});
