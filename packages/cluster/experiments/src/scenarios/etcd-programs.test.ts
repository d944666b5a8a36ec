import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { type Cluster, EtcdPrograms } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import type { ScenarioRun } from "./scenario-run.ts";
import { filterEvents, runUntil, withoutLnd } from "./testing/run-until.ts";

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
    programs.send({ put: "stock", value: "10" });
    const [written] = await answersAfter(cluster, 50);
    assert.equal(written?.code, "OK");
    assert.ok((written?.tookMs ?? 50) < 10, `${written?.tookMs}`);
    programs.send({ put: "stock", value: "9", expects: "10" });
    await cluster.time.advance(50);
    programs.send({ put: "stock", value: "7", expects: "10" });
    programs.send({ get: "none" });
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
  programs.send({ put: "a", value: "1", at, deadline: "2s", attempts: 2 });
  const answers = await answersAfter(cluster, 5000);
  assert.deepEqual(
    answers.map(({ member, code }) => `${member} ${code}`),
    ["etcd-2 DEADLINE_EXCEEDED", "etcd-1 OK"],
  );
  programs.send({ put: "a", value: "2", at: "etcd-2" });
  assert.equal(programs.kill("app"), true);
  assert.deepEqual(await answersAfter(cluster, 60_000), []);
  assert.equal(programs.kill("app"), false);
  assert.throws(() => programs.send({ get: "a", at: "etcd-9" }), /there is no etcd-9; etcd has/);
});

const answersOf = (run: ScenarioRun) =>
  filterEvents(run, "etcdAnswered").map(({ client, call, code, tookMs, message }) =>
    [
      client,
      call,
      code,
      ...(tookMs > 100 ? [tookMs] : []),
      ...(code === "UNKNOWN" ? [message] : []),
    ].join(" "),
  );

test("a request is tried once for 30 s, or as often as it says, 100 ms apart", async () => {
  const refusal = { kind: "rpcError", method: "Range", code: "INTERNAL" };
  const steps = [
    { inject: refusal, as: "refusal" },
    { etcd: { get: "k", attempts: 2 } },
    { after: "1s", etcd: { get: "k" } },
    { after: "1s", etcd: { put: "k", value: "v", fencedBy: "gate" } },
    { undo: "refusal" },
    { etcd: { get: "k", attempts: 3, serializable: true } },
    { after: "1s", inject: { kind: "blackhole", link: "*:etcd" } },
    { etcd: { get: "k" } },
  ];
  const run = await runUntil(70_000, { ...withoutLnd, steps });
  assert.deepEqual(answersOf(run), [
    ...["app 1 INTERNAL", "app 2 INTERNAL", "app 3 INTERNAL"],
    ...["app 4 UNKNOWN app never held the lock gate", "app 5 OK", "app 6 DEADLINE_EXCEEDED 30000"],
  ]);
  const asked = filterEvents(run, "etcdAsked");
  assert.equal(Number(asked[1]?.atMs) - Number(filterEvents(run, "etcdAnswered")[0]?.atMs), 100);
  assert.deepEqual(
    asked.filter(({ serializable }) => serializable !== undefined).map(({ call }) => call),
    [5],
  );
});

test("of two writes that expect the same value one wins, and a watch sees only that one", async () => {
  const write = (by: string) => ({ etcd: { put: "k", value: by, expects: "0", by } });
  const steps = [
    { etcd: { watch: "k", by: "w" } },
    { after: "1s", etcd: { put: "k", value: "0" } },
    { after: "1s", inject: { kind: "rpcDelay", method: "Txn", delayMs: 50, count: 1 } },
    write("a"),
    { after: "20ms", ...write("b") },
  ];
  const run = await runUntil(5000, { ...withoutLnd, steps });
  const last = filterEvents(run, "etcdAnswered").slice(1);
  assert.deepEqual(
    last.map(({ client, found, isFencedOff }) => [client, found, isFencedOff]),
    [
      ["b", undefined, undefined],
      ["a", "b", undefined],
    ],
  );
  assert.deepEqual(
    filterEvents(run, "changeSeen").map(({ value }) => value),
    ["0", "b"],
  );
});

test("a lock passes on when its holder is killed or frozen, and a write fenced by a lost lock is refused", async () => {
  const lock = (by: string, more = {}) => ({
    after: "100ms",
    etcd: { lock: "l", ttl: "2s", by, ...more },
  });
  const granted = (client: string) => ({ kind: "etcdAnswered", client, code: "OK" });
  const steps = [
    ...[lock("a"), lock("late", { deadline: "1s" }), lock("b"), lock("c")],
    { after: "5s", etcd: { put: "k", value: "0", by: "a" } },
    { after: "1s", kill: "a" },
    { await: granted("b"), pause: "b" },
    { await: granted("c"), resume: "b" },
    { after: "2s", etcd: { put: "k", value: "1", expects: "0", fencedBy: "l", by: "b" } },
  ];
  const run = await runUntil(20_000, { ...withoutLnd, steps });
  assert.deepEqual([run.isDone, run.problems], [true, []]);
  assert.deepEqual(
    run.events.flatMap((event) =>
      /^(client|lock)/.test(event.kind) && "client" in event ? `${event.kind} ${event.client}` : [],
    ),
    ["clientKilled a", "clientPaused b", "clientResumed b", "lockLost b"],
  );
  assert.equal(filterEvents(run, "etcdAnswered").at(-1)?.isFencedOff, true);
});
