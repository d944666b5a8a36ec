import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { LeaderMonitor } from "./leader-monitor.ts";
import { MemoryEtcd } from "./memory-etcd.ts";
import { MemoryNetwork } from "./memory-network.ts";
import { RpcFaults } from "./rpc-faults.ts";

test("a lease that is renewed right after a restart of etcd ends after its TTL", async () => {
  const clock = createVirtualClock();
  const etcd = new MemoryEtcd({
    clock,
    random: createSeededRandom(1),
    network: new MemoryNetwork({ clock, seed: 1 }),
    address: "10.0.0.1:2379",
    maxTxnOps: 128,
    wrapCore: (core) => core,
  });
  const { id } = etcd.apply((core) => core.leaseGrant(0n, 10));
  etcd.stop();
  etcd.start();
  assert.equal(etcd.renew(id), 10);
  await clock.advance(9999);
  assert.deepEqual(etcd.core.leases(), [id]);
  await clock.advance(1);
  assert.deepEqual(etcd.core.leases(), []);
});

test("streams that need a leader end once, at the third check in a row without one", async () => {
  const clock = createVirtualClock();
  const monitor = new LeaderMonitor(clock, () => clock.now() === 3000);
  const ended: number[] = [];
  monitor.onLost(() => ended.push(clock.now()));
  monitor.onLost(() => ended.push(-1))();
  await clock.advance(9000);
  assert.deepEqual(ended, [6000]);
});

test("faults of etcd match a method by any of its names, add their delays, and end after their count", () => {
  const refuses = (method: string) => {
    const faults = new RpcFaults(createSeededRandom(1));
    faults.injectFault({ method, code: "UNAVAILABLE" });
    return faults.evaluate("Txn").rejection !== undefined;
  };
  const names = ["*", "Txn", "KV/Txn", "KV/*", "etcdserverpb.KV/Txn", "/etcdserverpb.KV/*"];
  assert.deepEqual([...names, "Range", "Lease/*", "Lease/Txn"].filter(refuses), names);
  const faults = new RpcFaults({ ...createSeededRandom(1), nextFloat: () => 0.5 });
  faults.injectFault({ method: "*", delayMs: 5, count: 3 });
  faults.injectFault({ method: "*", delayMs: 7, count: 2, rate: 0.51 });
  faults.injectFault({ method: "*", code: "INTERNAL", count: 1 });
  const undo = faults.injectFault({ method: "*", delayMs: 100, rate: 0.5 });
  assert.deepEqual(faults.evaluate("Txn"), {
    delayMs: 12,
    rejection: { code: "INTERNAL", text: "injected fault" },
  });
  assert.deepEqual(
    [1, 2, 3].map(() => faults.evaluate("Txn").delayMs),
    [12, 5, 0],
  );
  assert.equal(faults.isActive, true);
  void undo();
  assert.equal(faults.isActive, false);
});
