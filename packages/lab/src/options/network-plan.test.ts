import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { buildNetworkPlan } from "./network-plan.ts";

test("a network file adds to the peers and channels of the options", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "network.yaml");
  const channel = { from: "lnd", to: "bob", capacity: 100_000, pushed: 0 };
  const given = { peers: ["alice"], channels: [channel], mineEveryMs: undefined, file };
  assert.throws(() => buildNetworkPlan(given), { name: "OptionError", message: /cannot read/ });
  writeFileSync(file, "peers: 7");
  assert.throws(() => buildNetworkPlan(given), { name: "OptionError", message: /network\.yaml:1/ });
  writeFileSync(file, "peers: [carol]");
  assert.throws(() => buildNetworkPlan(given), /a channel names bob, which is not among the peers/);
  writeFileSync(file, "peers: [alice, bob]\nmineEvery: 1s");
  const plan = { peers: ["alice", "bob"], channels: [channel], mineEveryMs: 1000 };
  assert.deepEqual(buildNetworkPlan(given), plan);
  assert.deepEqual(buildNetworkPlan({ ...given, mineEveryMs: 10 }), { ...plan, mineEveryMs: 10 });
  assert.throws(
    () => buildNetworkPlan({ ...given, mineEveryMs: 9 }),
    /`mineEvery` takes 10ms or longer/,
  );
});
