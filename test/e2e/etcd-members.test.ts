import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { Etcd3 } from "etcd3";
import { contentOf } from "../harness/await-file.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const flags = [
  "--listen-client-urls=http://127.0.0.1:0",
  "--advertise-client-urls=http://127.0.0.1:0",
];

for (const members of [1, 3]) {
  test(`the ready file describes an etcd of ${members}, and is removed on exit`, async () => {
    using folder = temporaryFolder();
    const path = join(folder.path, "ready.json");
    await using server = leaderlab([
      "etcd",
      `--members=${members}`,
      "--ready-file",
      path,
      ...flags,
    ]);
    const { version, endpoint, endpoints } = JSON.parse(await contentOf(path));
    assert.deepEqual([version, endpoints.length, endpoints[0]], [1, members, endpoint]);
    const client = new Etcd3({ hosts: endpoints });
    for (let round = 0; round < members; round++) await client.put("a").value(round);
    assert.equal(await client.get("a").number(), members - 1);
    client.close();
    assert.deepEqual(await server.kill("SIGTERM"), { code: null, signal: "SIGTERM" });
    assert.equal(existsSync(path), false);
  });
}
