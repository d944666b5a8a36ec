import assert from "node:assert/strict";
import { test } from "node:test";
import { type TraceRecord, Tracer } from "@leaderlab/cluster-core/memory";
import type { Scenario } from "./scenario.ts";
import { ScenarioRun, type ScenarioRunOptions } from "./scenario-run.ts";

const partition = (link: string) => ({ kind: "partition", link });

const incidents = {
  partition: {
    nodes: 2,
    ttl: "6s",
    healthCheck: { interval: "10s", attempts: 2, backoff: "3s" },
    steps: [
      { await: { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" } },
      { after: "12s", inject: partition("lnd-1:etcd") },
      { after: "25s" },
    ],
  },
  restart: {
    nodes: 2,
    ttl: "6s",
    steps: [
      { after: "3s", kill: "lnd-2" },
      { after: "1s", inject: { kind: "etcdDown" }, as: "outage" },
      { after: "2s", undo: "outage" },
      { after: "8s" },
    ],
  },
  members: {
    nodes: 0,
    ttl: "6s",
    startsNodes: false,
    etcdMembers: 3,
    steps: [
      { after: "1s", moveLeader: "etcd-1" },
      { etcd: { lock: "job", ttl: "6s", at: "etcd-2", by: "worker" } },
      { after: "3s", kill: "worker" },
      { inject: partition("*:etcd-1"), as: "cut" },
      { etcd: { put: "price", value: "12", at: "etcd-1", by: "app" } },
      { after: "5s", undo: "cut" },
      { after: "6s" },
    ],
  },
} satisfies Record<string, Partial<Scenario>>;

async function play(settings: Partial<Scenario>, options: Partial<ScenarioRunOptions>) {
  const scenario = { scenario: "s", title: "t", version: 3, expect: [], ...settings } as Scenario;
  const run = await ScenarioRun.start({ scenario, seed: 1, ...options });
  await run.runToEnd(600_000);
  assert.deepEqual(run.problems, []);
  return run;
}

function select<Kind extends TraceRecord["kind"]>({ trace }: ScenarioRun, kind: Kind) {
  return trace.filter((record) => record.kind === kind) as Extract<TraceRecord, { kind: Kind }>[];
}

for (const [name, incident] of Object.entries(incidents)) {
  test(`the timeline is identical with and without the trace: ${name}`, async () => {
    const plain = await play(incident, {});
    const traced = await play(incident, { tracesEtcd: true });
    assert.deepEqual([plain.trace, plain.etcdTrace], [[], []]);
    assert.ok(traced.trace.length > 10 && traced.etcdTrace.length > 1);
    assert.deepEqual(traced.events, plain.events);
  });
}

test("a lease reaches zero when the timeline says that it expired", async () => {
  for (const incident of [incidents.partition, incidents.restart]) {
    const run = await play(incident, { traces: true });
    const event = run.events.find((candidate) => candidate.kind === "leaseExpired");
    const end = select(run, "lease").findLast(({ lease }) => lease === event?.lease);
    assert.equal(end?.change, "expired");
    assert.equal(end.atMs, end.expiresMs);
    // The timeline's observer learns of it through a watch.
    const delayMs = (event?.atMs ?? 0) - end.atMs;
    assert.ok(delayMs >= 0 && delayMs < 5, `${delayMs} ms`);
  }
});

test("the leader check fails when the timeline says that leadership is lost", async () => {
  const run = await play(incidents.partition, { traces: true });
  const checks = select(run, "leaderCheck").filter(({ owner }) => owner === "lnd-1");
  assert.deepEqual(
    checks.map(({ state, outcome }) => (outcome ? `${outcome}, ${state}` : state)),
    [
      "waiting",
      "checking",
      "leader, waiting",
      "checking",
      "timeout, waiting",
      "checking",
      "timeout, failed",
    ],
  );
  assert.equal(checks.at(-1)?.atMs, run.events.find(({ kind }) => kind === "leadershipLost")?.atMs);
  // Only the attempt that got a response ended before it was due.
  const early = checks.filter(
    ({ dueMs = 0 }, at) => (checks[at + 1]?.atMs ?? dueMs) < dueMs - 0.01,
  );
  assert.deepEqual(early, [checks[1]]);
});

test("a partitioned client stays connected, and loses one keep-alive per interval", async () => {
  const run = await play(incidents.partition, { traces: true });
  const isCut = ({ owner }: { readonly owner: string }) => owner === "lnd-1";
  const connections = select(run, "connection").filter(isCut);
  assert.deepEqual(
    connections.map(({ state }) => state),
    ["connecting", "connected"],
  );
  const lost = select(run, "keepAlive").filter(({ state }) => state === "lost");
  assert.ok(lost.every(isCut));
  assert.equal(Math.round((lost[1]?.sentMs ?? 0) - (lost[0]?.sentMs ?? 0)), 2000);
  const end = select(run, "session").findLast(isCut);
  assert.equal(end?.change, "unanswered");
  assert.ok(end.atMs >= end.deadlineMs && end.atMs <= end.deadlineMs + 1000);
});

test("a restart and a new raft leader each reset a lease to its TTL plus a second", async () => {
  for (const incident of [incidents.restart, incidents.members]) {
    const run = await play(incident, { traces: true });
    const records = select(run, "lease");
    const own = records.filter(({ lease }) => lease === records.at(-1)?.lease);
    const reset = own.find(({ change }) => change === "reset");
    assert.equal(Math.round((reset?.expiresMs ?? 0) - (reset?.atMs ?? 0)), 7000);
    assert.equal(own[own.indexOf(reset as (typeof own)[0]) - 1]?.change, "frozen");
  }
});

test("a deposed raft leader's uncommitted entry is discarded", async () => {
  const run = await play(incidents.members, { tracesEtcd: true });
  const entries = select(run, "logEntry").filter(({ client }) => client === "app");
  assert.deepEqual(
    entries.map(({ member, label, state }) => `${member} ${label}: ${state}`),
    ["etcd-1 put price = 12: uncommitted", "etcd-1 put price = 12: discarded"],
  );
  assert.ok(run.etcdTrace.every(({ replicas }) => replicas.every(({ values }) => !values.length)));
});

test("a partitioned member's requests for votes never arrive, and the others elect a leader", async () => {
  const run = await play(incidents.members, { traces: true });
  const [cutMs = 0, healedMs = 0] = run.events
    .filter(({ kind }) => kind.startsWith("fault"))
    .map(({ atMs }) => atMs);
  const votes = select(run, "vote").filter(({ atMs }) => atMs > cutMs && atMs < healedMs);
  const statesOf = (isCut: boolean) =>
    new Set(
      votes
        .filter(({ candidate, voter }) => [candidate, voter].includes("etcd-1") === isCut)
        .map(({ state }) => state),
    );
  assert.deepEqual([...statesOf(true)], ["sent"]);
  assert.deepEqual([...statesOf(false)], ["sent", "received", "granted"]);
});

test("deadlines on a drifting clock are converted to the timeline's time", async () => {
  const drift = { kind: "clockDrift", node: "lnd-1", partsPerMillion: 200_000 } as const;
  const steps = [{ inject: drift }, { after: "5s" }];
  const run = await play({ nodes: 1, ttl: "6s", steps }, { traces: true });
  const session = select(run, "session").at(-1);
  assert.equal(Math.round((session?.deadlineMs ?? 0) - (session?.atMs ?? 0)), 5000);
});

test("a trace that reaches its limit ends with a record that says so", () => {
  const tracer = new Tracer(3);
  for (let count = 0; count < 5; count++) {
    tracer.write({ kind: "leaderCheck", owner: "lnd-1", state: "off" });
  }
  assert.deepEqual(
    tracer.records.map(({ kind }) => kind),
    ["leaderCheck", "leaderCheck", "truncated"],
  );
});
