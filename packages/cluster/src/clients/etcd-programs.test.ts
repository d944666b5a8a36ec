import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../cluster.ts";
import type { Cluster } from "../running-cluster.ts";
import type { TimelineEvent } from "../timeline-event.ts";
import { EtcdPrograms } from "./etcd-programs.ts";

type Answered = Extract<TimelineEvent, { kind: "etcdAnswered" }>;

const startEtcd = (etcdMembers: number): Promise<Cluster> =>
  startCluster({ runtime: "memory", seed: 1, nodes: 1, startsNodes: false, etcdMembers });

/** The answers that clients got after the last one that was looked at. */
async function answersAfter(cluster: Cluster, ms: number): Promise<readonly Answered[]> {
  const seen = cluster.timeline.events.at(-1)?.seq ?? 0;
  await cluster.time.advance(ms);
  return cluster.timeline.events.filter(
    (event): event is Answered => event.kind === "etcdAnswered" && event.seq > seen,
  );
}

for (const members of [1, 3]) {
  test(`a client writes, compares and reads keys of an etcd of ${members}, in a few milliseconds`, async () => {
    await using cluster = await startEtcd(members);
    const programs = new EtcdPrograms(cluster);
    programs.ask({ put: "stock", value: "10" });
    const [written] = await answersAfter(cluster, 50);
    assert.equal(written?.code, "OK");
    assert.ok((written?.tookMs ?? 50) < 10, `${written?.tookMs}`);
    programs.ask({ put: "stock", value: "9", expects: "10" });
    await cluster.time.advance(50);
    programs.ask({ put: "stock", value: "7", expects: "10" });
    programs.ask({ get: "none" });
    const [refused, missing] = await answersAfter(cluster, 50);
    assert.equal(missing?.value, null);
    assert.equal(refused?.found, "9");
  });
}

test("a client asks the next member when one does not answer in time, and a killed one says nothing more", async () => {
  await using cluster = await startEtcd(3);
  const programs = new EtcdPrograms(cluster);
  cluster.etcd.member("etcd-2").pause();
  const at = ["etcd-2", "etcd-1"];
  programs.ask({ put: "a", value: "1", at, deadline: "2s", attempts: 2 });
  const answers = await answersAfter(cluster, 5000);
  assert.deepEqual(
    answers.map(({ member, code }) => `${member} ${code}`),
    ["etcd-2 DEADLINE_EXCEEDED", "etcd-1 OK"],
  );
  programs.ask({ put: "a", value: "2", at: "etcd-2" });
  assert.equal(programs.kill("app"), true);
  assert.deepEqual(await answersAfter(cluster, 60_000), []);
  assert.equal(programs.kill("app"), false);
  assert.throws(() => programs.ask({ get: "a", at: "etcd-9" }), /there is no etcd-9; etcd has/);
});
