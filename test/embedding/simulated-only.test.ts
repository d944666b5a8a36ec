/** The public functions that cannot start real lnd must not simulate it while a suite asks for it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster as startInternalCluster } from "@leaderlab/cluster-core";
import { startCluster } from "../../apps/public-api/src/cluster.ts";
import { startLnd, startNetwork } from "../../apps/public-api/src/lnd.ts";

test("startLnd, startNetwork and startCluster are refused while LEADERLAB_REAL is set", async (t) => {
  process.env["LEADERLAB_REAL"] = "programs";
  t.after(() => delete process.env["LEADERLAB_REAL"]);
  for (const start of [startLnd, startNetwork, startCluster])
    await assert.rejects(start(), { code: "LAB_UNSUPPORTED", message: /LEADERLAB_REAL.*startLab/ });
  await using _etcdAlone = await startCluster({ nodes: 0 });
  await using _ofACommand = await startInternalCluster({ nodes: 1, runtime: "memory" });
});
