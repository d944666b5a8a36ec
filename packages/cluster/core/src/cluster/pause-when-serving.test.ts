import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { pauseWhenServing } from "./pause-when-serving.ts";
import { startMemoryCluster } from "./start-memory-cluster.ts";

/** Waits for a node whose key derivation takes `kdfTime`, in a process that is busy or idle. */
async function waitForLeader(t: TestContext, kdfTime: string, load: "busy" | "idle") {
  const emitWarning = t.mock.method(process, "emitWarning", () => {});
  const flags = [`--sim.kdf-time=${kdfTime}`];
  await using cluster = await startMemoryCluster({ nodes: 1, lndFlags: flags });
  const { clock } = cluster;
  const startMs = clock.now();
  await cluster.finish(pauseWhenServing(cluster, () => (load === "busy" ? 0 : clock.now())));
  return {
    seconds: (clock.now() - startMs) / 1000,
    state: cluster.node("lnd-1").state,
    warnings: emitWarning.mock.calls.map((call) => String(call.arguments[0])),
  };
}

test("a start that keeps a slow machine busy is awaited for longer than 30 s", async (t) => {
  const { seconds, state, warnings } = await waitForLeader(t, "40s", "busy");
  assert.equal(state, "SERVER_ACTIVE");
  assert.ok(seconds > 60, `${seconds} s`);
  assert.deepEqual(warnings, []);
});

for (const [load, limitSeconds] of [
  ["idle", 30],
  ["busy", 300],
] as const) {
  test(`a stuck start causes a warning after ${limitSeconds} ${load} seconds`, async (t) => {
    const { seconds, state, warnings } = await waitForLeader(t, "1h", load);
    assert.notEqual(state, "SERVER_ACTIVE");
    assert.ok(seconds >= limitSeconds && seconds < limitSeconds + 5, `${seconds} s`);
    assert.equal(warnings.length, 1);
    assert.match(warnings[0] ?? "", new RegExp(`lnd-1 is ${state}\\. Call advance`));
  });
}

test("a proxy without a macaroon says how to wait for one", async () => {
  await using cluster = await startMemoryCluster({ nodes: 1, proxy: {}, startsNodes: false });
  assert.throws(() => cluster.proxy?.macaroon, /no node has an admin macaroon yet.*awaitEvent/);
  assert.throws(() => cluster.node("lnd-1").macaroon, {
    code: "ENOENT",
    message: /^lnd-1 has no admin macaroon yet: .* Use the leader's macaroon/,
  });
});
