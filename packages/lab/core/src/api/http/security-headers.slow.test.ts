import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "@leaderlab/cluster-core";
import { startApiServer } from "../api-server.ts";

test("no other site can show the page in a frame, and every answer says so", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 1 });
  await using api = await startApiServer({ cluster, clock: createRealClock(), port: 0 });
  for (const path of ["", "main.js", "api/snapshot", "api/nothing"]) {
    const { headers } = await fetch(`${api.url}${path}`);
    assert.match(headers.get("content-security-policy") ?? "", /frame-ancestors 'none'/, path);
  }
});
