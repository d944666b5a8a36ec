import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { createTimeline } from "../timeline/timeline.ts";
import { NodeCalls } from "./node-calls.ts";

/** Returns the message of a call to a node whose `connect` throws this error. */
function callFailingNode(error: Error): Promise<string | undefined> {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  const connect = () => {
    throw error;
  };
  const node = () => ({ connect }) as unknown as ClusterNode;
  return new Promise((resolve) => {
    timeline.onEvent((event) => {
      if (event.kind === "callEnded") resolve(event.message);
    });
    new NodeCalls({ clock, timeline, node, nodes: [] }).send({ node: "lnd-1", method: "GetInfo" });
  });
}

test("a failed connection is blamed on the certificate only if that file is missing", async () => {
  const missing = Object.assign(new Error("no such file"), { code: "ENOENT" });
  assert.equal(await callFailingNode(missing), "lnd-1 has not written its TLS certificate");
  assert.equal(await callFailingNode(new Error("too many open files")), "too many open files");
});
