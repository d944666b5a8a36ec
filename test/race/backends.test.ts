import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { startRace } from "@leaderlab/race";
import { needs, parts } from "../harness/required-part.ts";
import { BackendServers } from "./backend-servers.ts";

const worker = fileURLToPath(new URL("../../examples/race/redis_lock.py", import.meta.url));

test("a copy that bypasses its link makes neverTwo inconclusive", {
  ...needs(parts.redis, parts.anyPython),
  timeout: 300_000,
}, async () => {
  await using servers = new BackendServers();
  const address = await servers.redis();
  await using race = await startRace({ backend: address });
  const first = await race.run("python3", worker, address, "direct");
  await first.awaitLine("working=true");
  await first.kill();
  const second = await race.run("python3", worker, "{backend}", "direct");
  await second.awaitLine("working=true");
  assert.throws(() => race.neverTwo(), {
    message: /^inconclusive: copy-1 worked without ever using its link to the backend[^\n]*$/,
  });
  assert.throws(() => race.cluster, /has no cluster/);
});
