import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { defaultProbe } from "@leaderlab/lnd-timing";
import { Kubelet, type TimedProbe } from "./kubelet.ts";
import type { ProbeAnswer } from "./probe-worker.ts";

const kubernetesTimings = { initialDelayMs: 0, ...defaultProbe };
const well: ProbeAnswer = { isSuccess: true, durationMs: 5 };
const ill: ProbeAnswer = { isSuccess: false, durationMs: 5 };

interface Probed {
  readonly role: TimedProbe["role"];
  readonly timings?: Partial<TimedProbe["timings"]>;
  answer(nowMs: number): ProbeAnswer;
}

/** A container on a virtual clock whose process ends a second after SIGTERM. Probes start at 0. */
function contained(...probed: readonly Probed[]) {
  const clock = createVirtualClock();
  const log: string[] = [];
  const startMs = clock.now();
  const say = (text: string) =>
    log.push(`${Math.round((clock.now() - startMs) / 100) / 10} ${text}`);
  const asked: number[] = [];
  const probes = probed.map(({ role, timings }) => ({
    role,
    timings: { ...kubernetesTimings, ...timings },
  }));
  const kubelet: Kubelet = new Kubelet({
    clock,
    pickOffsetMs: () => 0,
    probes,
    answer: ({ role }) => {
      asked.push(clock.now() - startMs);
      return probed.find((one) => one.role === role)?.answer(clock.now() - startMs) ?? ill;
    },
    control: {
      start: () => say("start"),
      stop: () => {
        say("stop");
        clock.setTimer(1000, () => kubelet.onExit());
      },
      kill: () => say("kill"),
    },
    onChange: () => queueMicrotask(() => say(kubelet.isReady ? "ready" : "not ready")),
  });
  return { clock, kubelet, log, asked };
}

test("a container without a readiness probe is ready as soon as it runs", () => {
  assert.equal(contained({ role: "liveness", answer: () => well }).kubelet.isReady, true);
});

test("readiness turns after its thresholds and never restarts anything", async () => {
  const { clock, log } = contained({
    role: "readiness",
    timings: { successThreshold: 2, failureThreshold: 3 },
    answer: (nowMs) => (nowMs < 60_000 ? well : ill),
  });
  await clock.advance(300_000);
  assert.deepEqual(log, ["10 ready", "80 not ready"]);
});

test("an answer that comes at the timeout or later is a failure", async () => {
  const slow = contained({
    role: "readiness",
    answer: () => ({ isSuccess: true, durationMs: 1000 }),
  });
  await slow.clock.advance(60_000);
  assert.deepEqual(slow.log, []);
  const quick = contained({
    role: "readiness",
    answer: () => ({ isSuccess: true, durationMs: 999 }),
  });
  await quick.clock.advance(60_000);
  assert.deepEqual(quick.log, ["1 ready"]);
});

test("a call that takes longer than a period is followed by the next at once", async () => {
  const { clock, asked } = contained({
    role: "readiness",
    timings: { periodMs: 1000, timeoutMs: 2500 },
    answer: () => ({ isSuccess: false, durationMs: Number.POSITIVE_INFINITY }),
  });
  await clock.advance(9000);
  assert.deepEqual(asked, [0, 2500, 5000, 7500]);
});

test("no probe runs before the initial delay, which counts from each start", async () => {
  const { clock, asked, kubelet } = contained({
    role: "readiness",
    timings: { initialDelayMs: 25_000 },
    answer: () => well,
  });
  await clock.advance(41_000);
  assert.deepEqual(asked, [30_000, 40_000]);
  kubelet.onExit();
  await clock.advance(40_000);
  assert.deepEqual(asked.slice(2), [70_000, 80_000]);
});

test("a call that is still running when the container ends does not count for the next container", async () => {
  const { clock, kubelet, log } = contained({
    role: "readiness",
    answer: (nowMs) => ({ isSuccess: nowMs === 0, durationMs: 900 }),
  });
  await clock.advance(500);
  kubelet.onExit();
  await clock.advance(60_000);
  assert.deepEqual(log, ["1.5 start"]);
});

test("the startup probe delays the others, and restarts the container when its budget is used up", async () => {
  const { clock, log } = contained(
    {
      role: "startup",
      timings: { failureThreshold: 4 },
      answer: (nowMs) => (nowMs > 50_000 ? well : ill),
    },
    { role: "liveness", answer: (nowMs) => (nowMs > 50_000 ? well : ill) },
    { role: "readiness", answer: () => well },
  );
  await clock.advance(100_000);
  assert.deepEqual(log, ["30 stop", "32 start", "70 ready"]);
});

test("liveness restarts the container after enough failures, with back-off from the second restart", async () => {
  const { clock, log } = contained({ role: "liveness", answer: () => ill });
  await clock.advance(200_000);
  const stops = log.filter((line) => / (stop|start)$/.test(line));
  assert.deepEqual(stops, [
    "20 stop",
    "22 start",
    "50 stop",
    "61 start",
    "90 stop",
    "111 start",
    "140 stop",
    "181 start",
  ]);
});

test("liveness recovers after one success, whatever its threshold is", async () => {
  const { clock, log } = contained({
    role: "liveness",
    timings: { successThreshold: 5, failureThreshold: 2 },
    answer: (nowMs) => ((nowMs / 10_000) % 2 === 0 ? ill : well),
  });
  await clock.advance(200_000);
  assert.deepEqual(log, ["0 ready"]);
});

test("a container that outlives its grace period is killed", async () => {
  const clock = createVirtualClock();
  const log: string[] = [];
  new Kubelet({
    clock,
    pickOffsetMs: () => 0,
    probes: [{ role: "liveness", timings: kubernetesTimings }],
    answer: () => ill,
    control: { start: () => {}, stop: () => log.push("stop"), kill: () => log.push("kill") },
  });
  await clock.advance(70_000);
  assert.deepEqual(log, ["stop", "kill"]);
});

test("a container that ends in its grace period is not killed, and one that is stopped stays down", async () => {
  const { clock, log, kubelet } = contained({
    role: "liveness",
    answer: (nowMs) => (nowMs < 21_000 ? ill : well),
  });
  await clock.advance(100_000);
  assert.deepEqual(log, ["0 ready", "20 stop", "21 not ready", "22 start", "22 ready"]);
  kubelet.onExit();
  kubelet.onExit();
  kubelet.stop();
  await clock.advance(100_000);
  assert.deepEqual(log.slice(5), ["100 not ready"]);
  const stopped = contained({ role: "readiness", answer: () => ill });
  stopped.kubelet.stop();
  stopped.kubelet.onExit();
  await stopped.clock.advance(100_000);
  assert.deepEqual([stopped.log, stopped.asked], [[], []]);
});
