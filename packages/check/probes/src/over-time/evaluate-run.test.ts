import assert from "node:assert/strict";
import { test } from "node:test";
import { kubernetesTimings, type ProbeRole } from "@leaderlab/check-model";
import { type ControlPlane, type ProbeRestart, RunRecord } from "@leaderlab/check-orchestrators";
import { evaluateRun, type FinishedRun } from "./evaluate-run.ts";
import { timeScenarios } from "./time-scenarios.ts";

/** A serving pod is ready after 2 × 10 + 1 + 3 = 24 s, and unready after 3 × 10 + 1 = 31 s. */
const timings = { ...kubernetesTimings, successThreshold: 2, initialDelayMs: 3000 };
const states = { S: "SERVER_ACTIVE", W: "WAITING_TO_START", D: "down" } as const;

interface Run extends Partial<Pick<FinishedRun, "wasReady">> {
  readonly roles?: readonly ProbeRole[];
  readonly restarts?: readonly ProbeRestart[];
}

/** Judges a kill from 100 s to 300 s. Changes are `POD SECOND STATE`, with `+` after a ready pod's state. */
function judged(
  changes: string,
  { roles = ["readiness"], restarts = [], wasReady = true }: Run = {},
) {
  const record = new RunRecord();
  for (const [pod = "", second, [letter, ready] = ""] of `a 0 S+, b 0 W, ${changes}`
    .split(", ")
    .map((one) => one.split(" "))) {
    const state = states[letter as keyof typeof states];
    record.note(pod, {
      atMs: Number(second) * 1000,
      state,
      isReady: ready === "+",
      shouldGetTraffic: letter === "S",
    });
  }
  const probes = roles.map(
    (role) => ({ name: role, role, timings, action: { kind: "tcp", port: 1 } }) as const,
  );
  const { holds, demands, measures, lanes } = evaluateRun({
    scenario: timeScenarios.find(({ name }) => name === "kill") ?? assert.fail(),
    controlPlane: { record, restarts } as unknown as ControlPlane,
    container: { name: "", probes },
    firstLeader: "a",
    wasReady,
    fromMs: 100_000,
    toMs: 300_000,
  });
  const seconds = (ms?: number) => (ms === undefined ? "" : ms / 1000);
  return {
    holds,
    lanes,
    details: demands.map((one) => `${one.holds ? "+" : "-"}${one.detail}`),
    times: measures
      .filter(({ unit }) => unit === "ms")
      .map(({ value, limit }) => `${seconds(value)}/${seconds(limit)}`)
      .join(" "),
  };
}

test("a new leader has to be ready as soon as its probe's timings allow", () => {
  const { holds, times, details, lanes } = judged("a 100 D, b 150 S, b 174 S+");
  assert.deepEqual([holds, times, details], [true, "24/24 0/0 74/74 0/ 50/", ["+", "+b"]]);
  assert.equal(lanes[0]?.segments[0]?.toMs, 30_000, "lanes begin 30 s before the first event");
  assert.equal(judged("a 100 D, b 150 S, b 175 S+").holds, false);
  const started = judged("a 100 D, b 150 S, b 175 S+", { roles: ["readiness", "startup"] });
  assert.equal(started.times, "25/38 0/0 75/88 0/ 50/");
});

test("a replaced leader that keeps running may stay ready until its probe has failed", () => {
  assert.equal(judged("a 100 W+, b 110 S+, a 120 W").times, "0/24 10/31 0/34 0/ 10/");
  assert.equal(judged("b 110 S+, a 300 W").times, "0/24 190/221 0/24 190/ 0/");
});

test("the requirements name the leader that was not ready", () => {
  const unready = "-a was not ready minutes after it began to serve";
  const { details, times } = judged("a 100 D, b 150 S", { wasReady: false });
  assert.deepEqual(
    [details, times],
    [[unready, "-b led but was never ready"], "0/0 200/74 0/ 50/"],
  );
  assert.equal(judged("a 100 D").details[1], "-no other node became leader");
  assert.equal(judged("a 100 D, a 120 S+").details[1], "+a");
  assert.equal(judged("a 100 D, a 120 S+, b 130 S+").details[1], "+b");
});

test("a restart of a healthy node breaks a scenario, and one of a node that hangs does not", () => {
  const after = (...restarts: readonly (readonly [number, ProbeRestart["state"]])[]) => {
    const all = restarts.map(
      ([atMs, state]) => ({ atMs, state, pod: "b", role: "liveness" }) as const,
    );
    const { holds, details } = judged("a 100 D", { roles: ["liveness"], restarts: all });
    return [holds, ...details].join(" ");
  };
  assert.equal(after([0, "down"], [0, "hanging"]), "true");
  assert.equal(
    after([99_999, "LOCKED"]),
    "false -b was restarted in LOCKED, before anything happened; 1 in all",
  );
  assert.match(
    after([100_000, "LOCKED"], [200_000, "LOCKED"]),
    /0 ms after the scenario began; 2 in all$/,
  );
});

test("each scenario does what its description says, for as long as it says", async () => {
  const stories = [];
  for (const { run, hasFailover } of timeScenarios) {
    const steps: string[] = [];
    const noting = (step: string) => async () => void steps.push(step);
    const [leader, other] = ["a", "b"].map((name) => ({
      name,
      status: "running",
      isPaused: true,
      ...Object.fromEntries(
        ["stop", "kill", "pause", "resume"].map((verb) => [verb, noting(`${verb} ${name}`)]),
      ),
    }));
    const fault = async ({ link }: { link: string }) =>
      steps.push(`cut ${link}`) && { undo: noting("undo") };
    const cluster = {
      nodes: [leader, other],
      fault,
      etcd: { stop: noting("stop etcd"), start: noting("start etcd") },
    };
    const lab = {
      plan: { workloads: [] },
      cluster,
      advance: (ms: number) => noting(`${ms / 60_000} min`)(),
    };
    await run(lab as unknown as ControlPlane, leader as unknown as Parameters<typeof run>[1]);
    stories.push([...steps, ...(hasFailover ? ["new leader"] : [])].join(", "));
  }
  assert.deepEqual(stories, [
    "stop a, 5 min, new leader",
    "kill a, 5 min, new leader",
    "cut a:etcd, 5 min, undo, 3 min, new leader",
    "pause a, 2.5 min, resume a, 4 min, new leader",
    "stop etcd, 2 min, start etcd, 10 min",
    "stop b, 1 min, stop a, 1 min, 5 min, new leader",
    "100 min",
  ]);
});
