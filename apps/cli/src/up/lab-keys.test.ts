import assert from "node:assert/strict";
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { startCluster } from "@leaderlab/cluster-core";
import { replaceBuiltin } from "../testing/fixtures.ts";
import { listenToKeys } from "./lab-keys.ts";
import { openPage } from "./open-page.ts";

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
  assert.match(said, /there is no leader to kill/);
  press("o");
  await Promise.resolve();
  assert.deepEqual(opened, ["http://127.0.0.1:5170/"]);
  await settle();
  assert.match(said, /no browser could be started; open http:/);
  press("h");
  assert.match(said, /k +kills the leader/);
  press("x");
  press("constructor");
});

test("a page is opened by the system's own program, which may fail or be missing", async (t) => {
  const opener = Object.assign(new EventEmitter(), { unref: t.mock.fn() });
  const spawn = t.mock.fn((..._given: unknown[]) => opener);
  replaceBuiltin(t, childProcess, "spawn", spawn);
  for (const [platform, program, event, value, isOpened] of [
    ["darwin", "open", "exit", 0, true],
    ["linux", "xdg-open", "exit", 1, false],
    ["linux", "xdg-open", "error", new Error("ENOENT"), false],
  ] as const) {
    const opened = openPage("url", platform);
    opener.emit(event, value);
    assert.equal(await opened, isOpened);
    const detached = { stdio: "ignore", detached: true };
    assert.deepEqual(spawn.mock.calls.at(-1)?.arguments, [program, ["url"], detached]);
  }
  assert.equal(opener.unref.mock.callCount(), 3);
});
