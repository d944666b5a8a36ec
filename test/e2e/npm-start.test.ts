import assert from "node:assert/strict";
import { test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { root } from "../tidy/source-files.ts";

test("npm start runs the playground with the proxy, and Ctrl-C makes npm exit with 0", async () => {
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
  assert.ok(JSON.parse(await npm.line(/"kind":"ready"/)).proxy);
  await npm.line(/"state":"SERVER_ACTIVE"/);
  assert.deepEqual(await npm.kill("SIGINT"), { code: 0, signal: null });
});
