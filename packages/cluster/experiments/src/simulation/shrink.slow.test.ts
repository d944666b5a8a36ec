import assert from "node:assert/strict";
import { test } from "node:test";
import { plantedBugs } from "@leaderlab/cluster-core/testing";
import { type FailingRun, shrink } from "./shrink.ts";

const minute = 60_000;

/** A run that fails only because etcd stays out of reach beyond the time to recover. */
function createFailingRun(): FailingRun {
  const harmless = (atMs: number, node: string) =>
    ({ atMs, lastsMs: 100, fault: { kind: "clockDrift", node, partsPerMillion: 1 } }) as const;
  const fatal = {
    atMs: 1000,
    lastsMs: 1_000_000,
    fault: { kind: "blackhole", link: "*:etcd" },
  } as const;
  return {
    options: { seed: 1, nodes: 2, ttlSeconds: 30, durationMs: 2000 },
    schedule: [
      harmless(0, "lnd-1"),
      fatal,
      harmless(1200, "@leader"),
      harmless(1500, "lnd-2"),
      harmless(1501, "lnd-1"),
    ],
    violation: { invariant: "clusterRecovers", message: "", atMs: 1500 },
  };
}

const measure = ({ options, schedule }: FailingRun) => ({
  nodes: options.nodes,
  faults: schedule.length,
});

test("shrinking leaves the one fault that matters, as early and short as still fails", async () => {
  const { options, schedule, violation } = await shrink(createFailingRun());
  assert.deepEqual(schedule, [
    { atMs: 500, lastsMs: 250_000, fault: { kind: "blackhole", link: "*:etcd" } },
  ]);
  assert.equal(options.durationMs, 2000);
  assert.equal(violation.invariant, "clusterRecovers");
});

test("shrinking drops later faults, then nodes, then needless faults, before it halves times", async () => {
  const progress: object[] = [];
  await shrink(createFailingRun(), {
    onRun(run, smallest) {
      progress.push({ run, ...measure(smallest) });
      return true;
    },
  });
  const halvingRuns = [6, 7, 8, 9, 10].map((run) => ({ run, nodes: 1, faults: 1 }));
  assert.deepEqual(progress, [
    { run: 1, nodes: 2, faults: 4 },
    { run: 2, nodes: 1, faults: 3 },
    { run: 3, nodes: 1, faults: 3 },
    { run: 4, nodes: 1, faults: 2 },
    { run: 5, nodes: 1, faults: 1 },
    ...halvingRuns,
  ]);
});

test("shrinking ends after maxRuns", async (t) => {
  const onRun = t.mock.fn(() => true);
  const smallest = await shrink(createFailingRun(), { maxRuns: 2, onRun });
  assert.equal(onRun.mock.callCount(), 2);
  assert.deepEqual(measure(smallest), { nodes: 1, faults: 3 });
});

test("shrinking ends when onRun returns false", async () => {
  const smallest = await shrink(createFailingRun(), { onRun: () => false });
  assert.deepEqual(measure(smallest), { nodes: 2, faults: 4 });
});

test("shrinking keeps no run that onProgress has abandoned", async () => {
  const smallest = await shrink(createFailingRun(), { maxRuns: 3, onProgress: () => false });
  assert.deepEqual(smallest, createFailingRun());
});

test("shrinking keeps the planted bug in each of its runs", async () => {
  const invariant = "leaderKeyHasLease";
  const planted = plantedBugs.find(({ breaks }) => breaks === invariant);
  const run: FailingRun = {
    options: { seed: 1, nodes: 1, ttlSeconds: 30, durationMs: 60 * minute },
    schedule: [{ atMs: 0, lastsMs: minute, kill: "lnd-1" }],
    violation: { invariant, message: "", atMs: 30_000 },
  };
  const smallest = await shrink(run, { planted, maxRuns: 1 });
  // The first run ends a second after the last fault, and is only kept if it fails too.
  assert.equal(smallest.options.durationMs, minute + 1000);
});
