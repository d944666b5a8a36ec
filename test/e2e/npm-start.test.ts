import assert from "node:assert/strict";
import { test } from "node:test";
import type { NetworkStatus } from "@leaderlab/lnd-sim";
import { TestProcess } from "../harness/child-process.ts";
import { root } from "../tidy/source-files.ts";

test("npm start runs a cluster with a proxy and a funded channel, and Ctrl-C makes npm exit with 0", async () => {
  await using npm = new TestProcess(
    [
      "npm",
      "start",
      "--",
      "--json",
      "--port",
      "0",
      "--etcd-port",
      "0",
      "--rest-port",
      "0",
      "--rpc-port",
      "0",
    ],
    {
      cwd: root,
      isGroup: true,
    },
  );
  const { proxy, webUrl } = JSON.parse(await npm.line(/"kind":"ready"/));
  assert.ok(proxy);
  await npm.line(/"state":"SERVER_ACTIVE"/);
  const get = async (path: string) => (await fetch(new URL(`api/${path}`, webUrl))).json();
  const { channels } = (await get("network")) as NetworkStatus;
  assert.deepEqual(
    channels.map(({ from, to, toBalance }) => [from, to, toBalance]),
    [["lnd", "alice", 5_000_000]],
  );
  assert.deepEqual(await npm.kill("SIGINT"), { code: 0, signal: null });
});
