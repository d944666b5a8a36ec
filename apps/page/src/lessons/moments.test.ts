import assert from "node:assert/strict";
import { test } from "node:test";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { explainRun } from "./moments.ts";

test("a moment is dated by its event, although playback waits later", () => {
  const events: TimelineEvent[] = [{ kind: "killed", node: "lnd-1", seq: 1, atMs: 300, unixMs: 0 }];
  const moments = [
    { at: { kind: "killed" as const }, after: "3s", title: "lnd-1 is killed", text: "" },
    { after: "2s", title: "nothing has changed", text: "" },
  ];
  assert.deepEqual(
    explainRun({ moments }, events, 0).moments.map(({ beganMs, atMs }) => [beganMs, atMs]),
    [
      [300, 3300],
      [5300, 5300],
    ],
  );
});
