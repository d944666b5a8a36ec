import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { type TimelineEvent, timelineEventLine } from "@leaderlab/cluster-core/state";
import { plantedBugs } from "@leaderlab/cluster-core/testing";
import { recoveryMs, simulate } from "./simulate.ts";

const minute = 60_000;
const oneNode = { seed: 1, nodes: 1, ttlSeconds: 30, durationMs: 20_000 };
const killForGood = { atMs: 0, lastsMs: 60 * minute, kill: "lnd-1" };

/** Simulates a node that is stopped twice, for a second each time. */
async function simulateTwoStops() {
  const stops = [10_000, 16_000].map((atMs) => ({ atMs, lastsMs: 1000, stop: "@leader" }));
  const events: TimelineEvent[] = [];
  const result = await simulate(oneNode, stops, { onEvent: (event) => events.push(event) });
  const listDurations = (kind: TimelineEvent["kind"]) =>
    events.flatMap((event) =>
      event.kind === kind && "durationMs" in event ? event.durationMs : [],
    );
  return { events, result, listDurations };
}

test("stopping the leader violates no invariant", async () => {
  const { result } = await simulateTwoStops();
  assert.deepEqual(result.violations, []);
});

test("a result has the number and the hash of its events", async () => {
  const { events, result } = await simulateTwoStops();
  const text = events.map(timelineEventLine).join("");
  assert.equal(result.events, events.length);
  assert.equal(result.hash, createHash("sha256").update(text).digest("hex"));
});

test("a result lists the duration of each failover", async () => {
  const { result, listDurations } = await simulateTwoStops();
  assert.deepEqual(result.failoversMs, listDurations("failover"));
});

test("a result sums up the windows without a leader", async () => {
  const { result, listDurations } = await simulateTwoStops();
  const [firstMs = 0, secondMs = 0] = listDurations("windowClosed");
  const never = { count: 0, totalMs: 0, longestMs: 0 };
  assert.deepEqual(result.windows, {
    overlap: never,
    leaderWithoutKey: never,
    noLeader: { count: 2, totalMs: firstMs + secondMs, longestMs: Math.max(firstMs, secondMs) },
  });
});

test("a run lasts for its duration and the time to recover", async () => {
  const { events, result } = await simulateTwoStops();
  const startedMs = Number(events.find(({ kind }) => kind === "campaigning")?.atMs);
  assert.equal(result.isCutShort, false);
  assert.equal(result.ranMs, startedMs + oneNode.durationMs + recoveryMs(oneNode));
});

test("the time to recover is 190 s and two TTLs", () => {
  assert.equal(recoveryMs(oneNode), 190_000 + 2 * oneNode.ttlSeconds * 1000);
});

test("progress is reported every minute, and returning false ends the run", async () => {
  const reportsMs: number[] = [];
  const result = await simulate(oneNode, [killForGood], {
    onProgress(atMs) {
      reportsMs.push(atMs);
      return reportsMs.length < 2;
    },
  });
  assert.deepEqual(reportsMs, [result.ranMs - minute, result.ranMs]);
  assert.equal(result.isCutShort, true);
  assert.deepEqual(result.violations, []);
});

test("a cluster that stays down is a violation", async () => {
  const { violations } = await simulate(oneNode, [killForGood]);
  assert.deepEqual(
    violations.map(({ message }) => message),
    ["no node serves, although all faults have ended: lnd-1 is killed"],
  );
});

test("a proxy that stays disconnected is a violation", async () => {
  const { violations } = await simulate({ ...oneNode, hasProxy: true }, [
    { atMs: 0, lastsMs: 60 * minute, fault: { kind: "reset", link: "proxy:lnd-1" } },
  ]);
  assert.match(violations[0]?.message ?? "", /^the proxy connects to no node/);
});

const planted =
  plantedBugs.find(({ breaks }) => breaks === "leaderKeyHasLease") ??
  assert.fail("no planted bug breaks leaderKeyHasLease");

test("a run ends within a minute of its first violation", async () => {
  const { violations, ranMs } = await simulate(oneNode, [killForGood], { planted });
  assert.deepEqual(
    violations.map(({ invariant }) => invariant),
    ["leaderKeyHasLease"],
  );
  assert.ok(ranMs <= Number(violations[0]?.atMs) + minute, `it ran for ${ranMs} ms`);
});

test("without endsAtViolation, a run goes on to find later violations", async () => {
  const { violations } = await simulate(oneNode, [killForGood], {
    planted,
    endsAtViolation: false,
  });
  assert.deepEqual(
    violations.map(({ invariant }) => invariant),
    ["leaderKeyHasLease", "clusterRecovers"],
  );
});

const manyNodes = { seed: 1, nodes: 300, ttlSeconds: 10, durationMs: 10 * minute };

test("a large run that ends while its nodes are created is inconclusive", async () => {
  const { isCutShort, ranMs, verdict } = await simulate(manyNodes, [], { onProgress: () => false });
  assert.deepEqual(
    { isCutShort, ranMs, verdict },
    { isCutShort: true, ranMs: 0, verdict: "inconclusive" },
  );
});

test("a large run can end before all of its nodes have started", async () => {
  const result = await simulate(manyNodes, [], { onProgress: (_atMs, events) => events <= 10 });
  assert.equal(result.isCutShort, true);
  assert.ok(result.events < manyNodes.nodes, `it had ${result.events} events`);
});

test("a busy run reports progress more often than every minute", async () => {
  const kills = Array.from({ length: manyNodes.nodes }, (_, index) => ({
    atMs: 1000 + 100 * index,
    lastsMs: minute,
    kill: `lnd-${index + 1}`,
  }));
  const result = await simulate(manyNodes, kills, { onProgress: (atMs) => atMs < 10_000 });
  assert.equal(result.isCutShort, true);
  assert.ok(result.ranMs < minute / 2, `it ran for ${result.ranMs} ms`);
});
