import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { buildNetworkPlan } from "./network-plan.ts";

test("a channel needs known ends, and `lnd` is a peer's name only in a lab without nodes", () => {
  const build = (nodes: number, peers: readonly string[], to: string) => () => {
    const channels = [{ from: "lnd", to, capacity: 100_000 }];
    return buildNetworkPlan({ peers, channels, mineEveryMs: undefined, file: undefined }, nodes);
  };
  assert.throws(build(1, [], "bob"), /`channels` names bob; add it to `peers`/);
  assert.throws(build(1, ["lnd", "bob"], "bob"), /lnd stands for the lab's own nodes/);
  assert.throws(build(0, ["bob"], "bob"), /a channel with lnd needs nodes/);
  assert.doesNotThrow(build(0, ["lnd", "bob"], "bob"));
});

test("a network file takes fees, `private`, and the names that `peers` takes", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const given = { peers: [], channels: [], mineEveryMs: undefined, file: join(folder, "n.json") };
  const ends = { from: "lnd", to: "corner_shop", capacity: 100_000 };
  const channels = [{ ...ends, private: true, baseFeeMsat: 0, feeRatePpm: 250 }];
  writeFileSync(given.file, JSON.stringify({ peers: ["corner_shop"], channels }));
  assert.deepEqual(buildNetworkPlan(given).channels, channels);
  writeFileSync(given.file, JSON.stringify({ peers: ["a".repeat(32)] }));
  assert.throws(() => buildNetworkPlan(given), /up to 31 characters from a-z, 0-9, _ and -/);
});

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
