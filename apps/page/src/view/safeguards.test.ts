import assert from "node:assert/strict";
import { test } from "node:test";
import { writeTimeline } from "@leaderlab/cluster-core";
import { StateHistory } from "@leaderlab/cluster-core/state";
import { buildTimeline, expires, leads, waits } from "../testing/timelines.ts";
import { TimelineBatches } from "../worker/timeline-batches.ts";
import { describeInterventions } from "./safeguards.ts";

test("an intervention is told from when it happens until its node restarts", () => {
  const events = buildTimeline(
    leads("a"),
    expires("a"),
    1,
    { kind: "fenced", node: "a" },
    2,
    { kind: "killed", node: "a", killedBy: "watchdog", reason: "its key is gone" },
    3,
    waits("a"),
    { kind: "killed", node: "a" },
  );
  const history = new StateHistory(events);
  const named = [0, 1, 2, 3].map((atMs) =>
    describeInterventions(history.at(atMs)).match(/fence|watchdog/g),
  );
  assert.deepEqual(named, [null, ["fence"], ["fence", "watchdog"], null]);
});

test("a recording has safeguards only if its header lists them", () => {
  const read = (options: Record<string, unknown>) =>
    new TimelineBatches().read(writeTimeline(buildTimeline(leads("a")), { options }), "run")
      .safeguards;
  assert.deepEqual(read({ fence: true, watchdog: false }), { fence: true, watchdog: false });
  assert.equal(read({}), undefined);
});
