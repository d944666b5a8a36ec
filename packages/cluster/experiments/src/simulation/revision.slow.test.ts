import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { simulationRevision, timelineEventLine } from "@leaderlab/cluster-core/state";
import { drawSchedule } from "./chaos.ts";
import { simulate } from "./simulate.ts";

/** The revision, and what the events of these runs hash to. If they change, raise the revision and update both. */
const expected = { revision: 13, events: "83a1589c3d338927" };

/** The second run has a long TTL, so that it covers an election that waits long for etcd. */
const runs = [
  { seed: 7, nodes: 3, ttlSeconds: 10, durationMs: 1_800_000 },
  { seed: 11, nodes: 3, ttlSeconds: 90, durationMs: 3_600_000 },
];

test("a seed gives the events of its simulation revision", async () => {
  const hash = createHash("sha256");
  for (const options of runs) {
    await simulate(options, drawSchedule({ ...options, profile: "chaos" }), {
      onEvent: (event) => hash.update(timelineEventLine(event)),
    });
  }
  const events = hash.digest("hex").slice(0, 16);
  assert.deepEqual({ revision: simulationRevision, events }, expected);
});
