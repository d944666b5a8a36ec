import assert from "node:assert/strict";
import { test } from "node:test";
import { createEtcd } from "../create-etcd.ts";

const quotaBytes = 100 * 4096;
const fill = () => {
  const etcd = createEtcd({ quotaBytes, member: { ...member, id: 42n } });
  let puts = 0;
  for (; puts < 1000 && etcd.alarms.length === 0; puts++) {
    try {
      etcd.put({ key: "k", value: "x".repeat(4096) });
    } catch {
      // Refused: the loop ends.
    }
  }
  return { etcd, puts };
};
const member = { id: 1n, name: "", peerUrls: [], clientUrls: [], isLearner: false };

test("the put that would exceed the quota is refused, and raises the alarm", () => {
  const { etcd, puts } = fill();
  assert.ok(puts > 55 && puts < 65, `two records take three pages: ${puts}`);
  assert.deepEqual(etcd.alarms, [{ memberId: 42n, type: "noSpace" }]);
  assert.ok(etcd.sizeBytes < quotaBytes);
  assert.throws(() => etcd.put({ key: "", value: "" }), { reason: "emptyKey" }, "there is room");
  assert.throws(() => etcd.put({ key: "k", value: "" }), { reason: "noSpace" });
});

test("compacting, defragmenting and ending the alarm make room again", () => {
  const { etcd } = fill();
  const before = etcd.sizeBytes;
  etcd.compact(etcd.revision);
  assert.equal(etcd.sizeBytes, before, "the file does not shrink on its own");
  assert.ok(etcd.sizeInUseBytes < before / 4);
  etcd.defragment();
  assert.ok(etcd.sizeBytes < before / 4);
  assert.throws(() => etcd.put({ key: "k", value: "" }), { reason: "noSpace" });
  etcd.alarm({ action: "deactivate", memberId: 42n, type: "noSpace" });
  etcd.put({ key: "k", value: "" });
});

test("without space even a malformed put is refused because of the missing space", () => {
  const etcd = createEtcd({ quotaBytes: 1 });
  assert.throws(() => etcd.put({ key: "", value: "" }), { reason: "noSpace" });
  assert.throws(() => etcd.leaseGrant(1n, 10), { reason: "noSpace" });
  const put = { kind: "put", request: { key: "k", value: "" } } as const;
  const nested = { kind: "txn", request: { compare: [], success: [], failure: [put] } } as const;
  assert.throws(() => etcd.txn({ compare: [], success: [nested], failure: [] }), {
    reason: "noSpace",
  });
  assert.equal(etcd.txn({ compare: [], success: [], failure: [] }).succeeded, true);
  assert.equal(etcd.deleteRange({ key: "k", rangeEnd: "" }).deleted, 0);
});

test("small records, deletions and leases are refused when they fill the memory, before the file is full", () => {
  const fillWith = (write: (etcd: ReturnType<typeof createEtcd>, number: number) => void) => {
    const etcd = createEtcd({ maxMemoryBytes: 200_000, quotaBytes: -1 });
    let writes = 0;
    const refused = () => {
      for (; writes < 10_000; writes++) write(etcd, writes);
    };
    assert.throws(refused, { reason: "noSpace" });
    return { etcd, writes };
  };
  const { etcd, writes } = fillWith((etcd, number) => etcd.put({ key: `${number}`, value: "" }));
  assert.ok(writes > 550 && writes < 700, `${writes} puts`);
  etcd.deleteRange({ key: "\0", rangeEnd: "\0" });
  etcd.compact(etcd.revision);
  etcd.defragment();
  etcd.alarm({ action: "deactivate", memberId: 1n, type: "noSpace" });
  etcd.put({ key: "k", value: "there is room again" });
  const versions = fillWith((etcd) => etcd.put({ key: "k", value: "" }));
  assert.ok(versions.writes < 1300, `${versions.writes} versions`);
  const leases = fillWith((etcd) => etcd.leaseGrant(0n, 10));
  assert.ok(leases.writes < 650, `${leases.writes} leases`);
});

test("the quota that is reported is never more than the memory", () => {
  assert.equal(createEtcd({ maxMemoryBytes: 5e6 }).quotaBytes, 5e6);
  assert.equal(createEtcd({ maxMemoryBytes: 5e9 }).quotaBytes, 2 ** 31);
});

test("a negative quota means no limit", () => {
  const etcd = createEtcd({ quotaBytes: -1 });
  etcd.put({ key: "k", value: "x" });
  assert.equal(etcd.quotaBytes, -1);
});

test("leases of a corrupt store do not expire until the alarm is disarmed", () => {
  const etcd = createEtcd();
  etcd.leaseGrant(7n, 5);
  etcd.put({ key: "k", value: "", lease: 7n });
  etcd.alarm({ action: "activate", memberId: 1n, type: "corrupt" });
  assert.equal(etcd.nextDeadline(), undefined);
  etcd.advance(60_000);
  assert.equal(etcd.counts.keys, 1);
  etcd.alarm({ action: "deactivate", memberId: 1n, type: "corrupt" });
  assert.equal(etcd.nextDeadline(), 60_000);
  etcd.advance(60_000);
  assert.equal(etcd.counts.keys, 0);
});

test("a replica applies a write beyond its quota, and only reports that it is full", () => {
  let reports = 0;
  const replica = createEtcd({ peers: [], quotaBytes: 21_000, onFull: () => reports++ });
  const request = { key: "a", value: "x".repeat(5000) };
  const { admission } = replica;
  assert.equal(admission.hasRoomFor({ kind: "leaseGrant" }), true);
  assert.equal(admission.hasRoomFor({ kind: "put", request }), false);
  assert.equal(replica.put(request).revision, 2);
  replica.txn({ compare: [], success: [{ kind: "put", request }], failure: [] });
  replica.leaseGrant(1n, 5);
  replica.deleteRange({ key: "a", rangeEnd: "" });
  assert.deepEqual([reports, replica.revision, replica.alarms], [3, 4, []]);
});

test("a replica does not change the cluster version by its own clock", () => {
  const replica = createEtcd({ peers: [] });
  replica.clusterVersion.enableDowngrade("3.5");
  replica.advance(60_000);
  assert.deepEqual([replica.clusterVersion.version, replica.nextDeadline()], ["3.6.0", undefined]);
});
