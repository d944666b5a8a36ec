import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster";
import { listenToKeys } from "./playground-keys.ts";

test("keys open the page, kill the leader and list themselves", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 2 });
  await cluster.time.advance(10_000);
  const leader = cluster.snapshot().leader ?? "";
  const opened: string[] = [];
  let said = "";
  let press: (key: string) => void = () => {};
  const keys = {
    listen(listener: typeof press) {
      press = listener;
      return () => {};
    },
  };
  listenToKeys(keys, {
    cluster,
    webUrl: "http://127.0.0.1:5170/",
    openPage: async (url) => opened.push(url) > 1,
    out: (text) => {
      said += text;
    },
  });
  press("k");
  assert.equal(cluster.node(leader).status, "killed");
  press("k");
  assert.match(said, /no node leads now/);
  press("o");
  await Promise.resolve();
  assert.deepEqual(opened, ["http://127.0.0.1:5170/"]);
  press("h");
  assert.match(said, /k +kills the leader/);
  press("x");
  press("constructor");
});
