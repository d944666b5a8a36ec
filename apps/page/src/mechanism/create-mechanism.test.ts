import assert from "node:assert/strict";
import { test } from "node:test";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { ScenarioRun } from "@leaderlab/experiments/memory";
import type { Scenario } from "@leaderlab/experiments/scenarios";
import { createMechanism } from "./create-mechanism.ts";
import type { Mechanism, ParticipantView } from "./mechanism-view.ts";

async function play(settings: Partial<Scenario>) {
  const scenario = { scenario: "s", title: "t", version: 3, expect: [], ...settings } as Scenario;
  const run = await ScenarioRun.start({ scenario, seed: 1, traces: true, isDryRun: true });
  await run.runToEnd(600_000);
  assert.deepEqual(run.problems, []);
  const mechanism = createMechanism(run.trace, run.events) as Mechanism;
  const timeOf = (kind: TimelineEvent["kind"], fields: object = {}) => {
    const isMatch = (event: object) =>
      Object.entries({ kind, ...fields }).every(
        ([key, value]) => Reflect.get(event, key) === value,
      );
    return run.events.find(isMatch)?.atMs ?? assert.fail(`the run has no ${kind}`);
  };
  const view = (name: string, atMs: number) =>
    mechanism.at(atMs).participants.find((each) => each.name === name) as ParticipantView;
  return { run, mechanism, timeOf, view };
}

const seconds = (ms = Number.NaN) => Math.round(ms / 1000);

let cachedOutage: ReturnType<typeof play> | undefined;

/** The outage of 45 s that ends with three leaders. */
function playOutage() {
  cachedOutage ??= play({
    nodes: 3,
    ttl: "90s",
    // The tests below name the times that the seed's backoffs give with this release.
    lndVersion: "0.21.8",
    supervised: true,
    steps: [
      { after: "27s", inject: { kind: "etcdDown" }, as: "outage" },
      { after: "45s", undo: "outage" },
      { after: "120s" },
    ],
  });
  return cachedOutage;
}

test("a standby's session dies in its backoff, while etcd still holds its lease", async () => {
  const { timeOf, view } = await playOutage();
  const downMs = timeOf("faultInjected");
  const before = view("lnd-2", downMs + 62_000);
  assert.equal(before.session?.state, "alive");
  assert.equal(seconds(before.session.leftMs), 1);
  const { session, lease, keepAlives, connection, leaderCheck } = view("lnd-2", downMs + 64_000);
  assert.deepEqual([session?.state, session?.reason, session?.leftMs], ["dead", "unanswered", 0]);
  assert.deepEqual([lease?.state, seconds(lease?.leftMs), lease?.place], ["held", 72, 1]);
  assert.equal(lease?.resetMs, timeOf("faultUndone"));
  assert.deepEqual(
    keepAlives.slice(0, 3).map(({ sentMs, state }) => `${seconds(sentMs - downMs)} ${state}`),
    ["-27 answered", "3 lost", "33 lost"],
  );
  assert.equal(connection?.state, "backoff");
  assert.equal(seconds(connection.sinceMs - downMs), 0);
  assert.deepEqual(leaderCheck, { state: "off" });
});

test("a backoff runs out when the client connects again", async () => {
  const { timeOf, view, mechanism } = await playOutage();
  const atMs = timeOf("faultInjected") + 64_000;
  const retryMs = atMs + (view("lnd-2", atMs).connection?.backoff?.leftMs ?? 0);
  assert.equal(view("lnd-2", retryMs - 5).connection?.state, "backoff");
  assert.equal(view("lnd-2", retryMs + 5).connection?.state, "connected");
  assert.equal(view("lnd-2", retryMs - 5).watches[0]?.state, "broken");
  const [backoff] = mechanism.series("lnd-2", retryMs + 1000).backoffs;
  assert.ok(Math.abs((backoff?.endMs ?? 0) - retryMs) < 5);
});

test("a lease stands still while etcd is down, and its graph has a gap", async () => {
  const { timeOf, view, mechanism } = await playOutage();
  const [downMs, upMs] = [timeOf("faultInjected"), timeOf("faultUndone")];
  const { lease } = view("lnd-2", upMs - 1);
  assert.deepEqual([lease?.state, seconds(lease?.leftMs), lease?.sinceMs], ["frozen", 63, downMs]);
  const series = mechanism.series("lnd-2", upMs + 18_000);
  assert.equal(series.lease.at(-2)?.endMs, downMs);
  assert.deepEqual(series.lease.at(-1), {
    startMs: upMs,
    endMs: upMs + 18_000,
    startLeftMs: 91_000,
    endLeftMs: 73_000,
    cause: "reset",
  });
  assert.equal(series.maxLeftMs, 91_000);
});

test("a restarted leader keeps its failed check and its shutdown in view", async () => {
  const { timeOf, view, mechanism } = await playOutage();
  const [lostMs, exitedMs] = [timeOf("leadershipLost"), timeOf("exited")];
  assert.equal(view("lnd-1", lostMs - 1).leaderCheck?.state, "checking");
  assert.equal(view("lnd-1", lostMs).leaderCheck?.state, "failed");
  assert.deepEqual(view("lnd-1", lostMs).shutdown, { cause: "leaderCheck", startMs: lostMs });
  const atMs = timeOf("faultInjected") + 64_000;
  const { leaderCheck, shutdown, session, lease, watches } = view("lnd-1", atMs);
  assert.deepEqual(leaderCheck, { state: "off", last: { atMs: lostMs, outcome: "timeout" } });
  assert.equal(shutdown?.endMs, exitedMs);
  assert.deepEqual([session?.state, lease?.place], ["alive", 3]);
  assert.deepEqual([watches.length, watches[0]?.target], [1, "lnd-3"]);
  assert.equal(mechanism.at(atMs).keepAliveEveryMs, 30_000);
});

test("a view does not depend on anything after its time", async () => {
  const { run, mechanism } = await playOutage();
  for (let atMs = 0; atMs < run.nowMs; atMs += 3500) {
    const isPast = (item: { readonly atMs: number }) => item.atMs <= atMs;
    const past = createMechanism(run.trace.filter(isPast), run.events.filter(isPast));
    const limited = createMechanism(run.trace, run.events, () => atMs);
    assert.deepEqual(mechanism.at(atMs), past?.at(atMs));
    assert.deepEqual(limited?.at(run.nowMs), past?.at(atMs));
    assert.deepEqual(limited?.series("lnd-1", run.nowMs), past?.series("lnd-1", atMs));
  }
});

test("a killed node's key stays in the queue, and its expiry wakes only the next node", async () => {
  const { timeOf, view, mechanism } = await play({
    nodes: 3,
    ttl: "6s",
    steps: [{ after: "3s", kill: "lnd-1" }, { after: "1s", start: "lnd-1" }, { after: "6s" }],
  });
  const expiredMs = timeOf("leaseExpired");
  const listQueue = (atMs: number) =>
    mechanism.at(atMs).queue.map((key) => `${key.lease.place} ${key.owner} ${key.isStale}`);
  assert.deepEqual(listQueue(expiredMs - 100), [
    "1 lnd-1 true",
    "2 lnd-2 false",
    "3 lnd-3 false",
    "4 lnd-1 false",
  ]);
  assert.equal(view("lnd-1", timeOf("killed")).session?.state, "closed");
  assert.equal(view("lnd-1", expiredMs - 100).staleLeases.length, 1);
  assert.deepEqual(view("lnd-1", expiredMs).staleLeases, []);
  const listWatches = (name: string) =>
    view(name, expiredMs + 100).watches.map(({ state, target }) => `${state} ${target}`);
  assert.deepEqual(["lnd-2", "lnd-3"].map(listWatches), [["fired lnd-1"], ["watching lnd-2"]]);
});

test("a write stays uncommitted without a quorum, and is committed when it returns", async () => {
  const { run, mechanism, timeOf } = await play({
    nodes: 0,
    ttl: "6s",
    startsNodes: false,
    etcdMembers: 3,
    steps: [
      { after: "1s", moveLeader: "etcd-1" },
      { after: "1s", kill: "etcd-2" },
      { kill: "etcd-3" },
      { etcd: { put: "stock", value: "9", by: "shop" } },
      { after: "8s", start: "etcd-2" },
      { after: "5s" },
    ],
  });
  const listLogs = (atMs: number) =>
    mechanism
      .at(atMs)
      .logs.map(({ entries }) => entries.map(({ label, state }) => `${label}: ${state}`).join());
  assert.deepEqual(listLogs(timeOf("etcdAnswered")), ["put stock = 9: uncommitted", "", ""]);
  const committed = "put stock = 9: committed";
  assert.deepEqual(listLogs(run.nowMs), [committed, committed, ""]);
});

test("a run without a complete trace has no mechanism", () => {
  assert.equal(createMechanism(undefined, []), undefined);
  assert.equal(createMechanism([{ kind: "truncated", atMs: 5 }], []), undefined);
});
