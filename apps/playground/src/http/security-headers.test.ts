import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "@leaderlab/cluster";
import { startPlayground } from "../playground.ts";

test("no other site can show the page in a frame, and every answer says so", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  await using playground = await startPlayground({ cluster, clock: createRealClock(), port: 0 });
  for (const path of ["", "main.js", "api/snapshot", "api/nothing"]) {
    const { headers } = await fetch(`${playground.url}${path}`);
    assert.match(headers.get("content-security-policy") ?? "", /frame-ancestors 'none'/, path);
  }
});
