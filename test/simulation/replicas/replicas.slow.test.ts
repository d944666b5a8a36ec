import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds, includesDefaultSeeds } from "@leaderlab/clock/testing";
import { type Etcd, EtcdError, type MemberStore } from "@leaderlab/etcd-core";
import { Member } from "@leaderlab/etcd-member";
import { withMethods } from "../../../packages/etcd/member/src/testing/planted-bug.ts";
import { runReplicas } from "./run-replicas.ts";

const defaultSeeds = 8;
const seeds = getSeeds(defaultSeeds);

/** Responses that at least one run must produce, so that the test cannot pass vacuously. */
const exercised = [
  "Put",
  "Range",
  "Txn",
  "DeleteRange",
  "Compact",
  "LeaseGrant",
  "LeaseKeepAlive",
  "LeaseRevoke",
  "Defragment",
  "Alarm",
  "AuthEnable",
  "AuthDisable",
  "Authenticate",
  "Downgrade",
  "MemberAdd",
  "MemberUpdate",
  "MemberPromote",
  "MemberRemove",
]
  .map((method) => `${method} ok`)
  .concat([
    "Put: etcdserver: mvcc: database space exceeded",
    "Put: etcdserver: corrupt cluster",
    "Put: etcdserver: user name is empty",
    "Put: client timeout",
    "LeaseKeepAlive: expired",
  ]);

test(`under random requests and faults, replicas agree and hold exactly the acknowledged writes: ${seeds.length} seeds`, async () => {
  const tally = new Map<string, number>();
  for (const seed of seeds) {
    try {
      await runReplicas(seed, tally);
    } catch (error) {
      throw new Error(`LEADERLAB_SEED=${seed}`, { cause: error });
    }
  }
  if (!includesDefaultSeeds(seeds, defaultSeeds)) return;
  assert.deepEqual(
    exercised.filter((response) => !tally.has(response)),
    [],
  );
});

test("the runs detect a member that checks its own quota while it applies a put", async () => {
  const checkQuotaOnApply = (core: Etcd) =>
    withMethods(core, {
      put(request) {
        const { admission } = core as MemberStore;
        if (!admission.hasRoomFor({ kind: "put", request })) throw new EtcdError("noSpace");
        return core.put(request);
      },
    });
  const runAll = async () => {
    for (let seed = 1; seed <= defaultSeeds; seed++) {
      await runReplicas(seed, new Map(), checkQuotaOnApply);
    }
  };
  await assert.rejects(runAll, { rule: "replicas agree" });
});

test("the runs detect a member that reads without asking the leader", async (t) => {
  t.mock.method(Member.prototype, "confirmRead", async () => {});
  const runAll = async () => {
    for (let seed = 1; seed <= defaultSeeds; seed++) await runReplicas(seed, new Map());
  };
  await assert.rejects(runAll, { rule: "reads are linearizable" });
});
