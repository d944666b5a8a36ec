import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { startMemoryCluster } from "@leaderlab/cluster-core";
import type { Response } from "express";
import { streamEvents } from "./event-stream.ts";

test("a client that stops reading is disconnected during a burst of events", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 0 });
  const response = Object.assign(new Writable({ write() {} }), { writeHead() {} });
  streamEvents({ cluster, clock: createVirtualClock() }, response as unknown as Response);
  const reason = "x".repeat(2 ** 20);
  for (let count = 0; count < 20; count++)
    cluster.timeline.append({ kind: "invoiceFailed", target: null, reason });
  assert.ok(response.destroyed && response.writableLength < 18 * 2 ** 20);
});
