import assert from "node:assert/strict";
import { test } from "node:test";
import type { Trial } from "./analysis-progress.ts";
import type { IncidentSetup } from "./incident-setup.ts";
import { type TrialRunner, TrialScheduler } from "./trial-scheduler.ts";

const tasks = Array.from({ length: 20 }, (_, phase) => ({ setup: {} as IncidentSetup, phase }));
const phases = tasks.map(({ phase }) => phase);
const turn = () => new Promise((resolve) => setImmediate(resolve));

/** Creates a runner that takes a number of event loop turns per trial, and records its phases. */
function createRunner(turns: number, failsAt?: number) {
  const started: number[] = [];
  const run: TrialRunner = async ({ phase }) => {
    started.push(phase);
    for (let count = 0; count < turns; count++) await turn();
    if (phase === failsAt) throw new Error(`phase ${phase} failed`);
    return { phase } as Trial;
  };
  return { started, run };
}

async function takeTrials(scheduler: TrialScheduler, count = tasks.length) {
  const taken: number[] = [];
  for (const task of tasks.slice(0, count))
    taken.push((await scheduler.run(task, tasks.slice(task.phase + 1))).phase);
  return taken;
}

test("two runners share the trials, which run once and arrive in order", async () => {
  const [local, remote] = [createRunner(1), createRunner(4)];
  assert.deepEqual(await takeTrials(new TrialScheduler(local.run, remote.run)), phases);
  assert.ok(remote.started.length > 1 && local.started.length > remote.started.length);
  assert.deepEqual(
    [...local.started, ...remote.started].sort((a, b) => a - b),
    phases,
  );
});

test("a single runner starts no trial before it is needed", async () => {
  const local = createRunner(1);
  await takeTrials(new TrialScheduler(local.run), 3);
  await turn();
  assert.deepEqual(local.started, [0, 1, 2]);
});

test("if the second worker fails, this thread runs its trial and the rest", async () => {
  const [local, remote] = [createRunner(1), createRunner(3, 1)];
  assert.deepEqual(await takeTrials(new TrialScheduler(local.run, remote.run)), phases);
  assert.deepEqual(remote.started, [1]);
});

test("a trial's error is reported only when the trial is needed", async () => {
  const scheduler = new TrialScheduler(createRunner(1, 2).run, createRunner(5, 2).run);
  assert.deepEqual(await takeTrials(scheduler, 2), [0, 1]);
  await assert.rejects(takeTrials(scheduler), /phase 2 failed/);
});

test("no trial starts after a stop", async () => {
  const [local, remote] = [createRunner(1), createRunner(1)];
  const scheduler = new TrialScheduler(local.run, remote.run);
  await takeTrials(scheduler, 1);
  scheduler.stop();
  const before = [...local.started, ...remote.started];
  for (const _ of tasks) await turn();
  assert.deepEqual([...local.started, ...remote.started], before);
});
