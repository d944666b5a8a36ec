import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { startCluster } from "@leaderlab/cluster-core";
import type { Cluster } from "@leaderlab/cluster-core/memory";
import {
  type ClusterState,
  initialState,
  nextState,
  StateHistory,
} from "@leaderlab/cluster-core/state";
import { createTimeline } from "@leaderlab/cluster-core/testing";
import * as fc from "fast-check";
import { drawSchedule } from "./chaos.ts";
import { runSchedule, supervise } from "./run-schedule.ts";

/** What both a snapshot and a state from events say. */
function asSnapshot({ nodes, queue, faults, isEtcdRunning, proxyTarget }: ClusterState) {
  return {
    nodes: nodes.map(({ name, status, state, isElected, isPaused }) => {
      return { name, status, state, isLeader: isElected, isPaused };
    }),
    queue: queue.map(({ lease, node }) => ({ lease, node })),
    faults: faults.map(({ id }) => id),
    isEtcdRunning,
    proxy: proxyTarget,
  };
}

function snapshotOf(cluster: Cluster) {
  const { nodes, queue, faults, isEtcdRunning, proxy } = cluster.snapshot();
  return {
    nodes: nodes.map(({ name, status, state, isLeader, isPaused }) => {
      return { name, status, state, isLeader, isPaused };
    }),
    queue: queue.map(({ lease, node }) => ({ lease, node })),
    faults: faults.map(({ id }) => id),
    isEtcdRunning,
    proxy: proxy?.leader,
  };
}

test("the state from events is the cluster's own snapshot, at any moment of any chaos", async () => {
  await fc.assert(
    fc.property(
      fc.nat(100_000),
      fc.integer({ min: 1, max: 5 }),
      fc.boolean(),
      fc.array(fc.integer({ min: 1, max: 40_000 }), { minLength: 5, maxLength: 40 }),
      async (seed, count, hasProxy, steps) => {
        const proxy = hasProxy ? { timings: { checkIntervalMs: 2000 } } : undefined;
        await using cluster = await startCluster({ runtime: "memory", seed, nodes: count, proxy });
        const names = cluster.nodes.map(({ name }) => name);
        const schedule = { profile: "chaos", nodes: count, ttlSeconds: 3, hasProxy } as const;
        runSchedule(cluster, drawSchedule({ ...schedule, seed, durationMs: 600_000 }));
        supervise(cluster);
        for (const ms of steps) {
          await cluster.time.advance(ms);
          const { last } = new StateHistory(cluster.timeline.events, names);
          assert.deepEqual(asSnapshot(last), snapshotOf(cluster), `at ${cluster.clock.now()} ms`);
        }
      },
    ),
    { numRuns: 20, endOnFailure: true },
  );
});

test("every moment of a long timeline is the sum of the events up to it", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 3, nodes: 3 });
  const schedule = { profile: "chaos", nodes: 3, ttlSeconds: 3, seed: 3 } as const;
  runSchedule(cluster, drawSchedule({ ...schedule, durationMs: 3_000_000 }));
  supervise(cluster);
  await cluster.time.advance(3_000_000);
  const { events } = cluster.timeline;
  assert.ok(events.length > 450, "longer than two checkpoints");
  const history = new StateHistory(events);
  let state = initialState();
  for (const [index, event] of events.entries()) {
    state = nextState(state, event);
    assert.deepEqual(history.after(index + 1), state);
    if (event.atMs !== events[index + 1]?.atMs) {
      assert.deepEqual(history.at(event.atMs), state);
      if (index % 100 === 0) assert.deepEqual(history.at(event.atMs + 0.01), state);
    }
  }
});

test("closing a window leaves those of other kinds and other nodes open", () => {
  const timeline = createTimeline(createVirtualClock());
  const first = { window: "leaderWithoutKey", nodes: ["lnd-1"] } as const;
  const second = { window: "leaderWithoutKey", nodes: ["lnd-2"] } as const;
  const both = { window: "overlap", nodes: ["lnd-1", "lnd-2"] } as const;
  const open = () =>
    timeline.events
      .reduce(nextState, initialState())
      .windows.map(({ window, nodes }) => ({ window, nodes }));
  for (const one of [first, second, both]) timeline.append({ kind: "windowOpened", ...one });
  timeline.append({ kind: "windowClosed", ...first, durationMs: 0 });
  assert.deepEqual(open(), [second, both]);
  timeline.append({ kind: "windowClosed", ...both, durationMs: 0 });
  assert.deepEqual(open(), [second]);
});
