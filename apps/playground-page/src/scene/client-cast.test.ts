import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { StateHistory } from "@leaderlab/cluster/state";
import { readLesson } from "../lessons/lesson.ts";
import { explainRun } from "../lessons/moments.ts";
import { isQuestionEvent } from "../simulation/find-answer.ts";
import { startRun } from "../simulation/start-run.ts";
import { ClientCast } from "./client-cast.ts";
import type { Scene } from "./scene.ts";
import { layOutScene } from "./scene-layout.ts";

async function play(file: string) {
  const text = readFileSync(new URL(`../../lessons/${file}.md`, import.meta.url), "utf8");
  const lesson = readLesson(text, file);
  const run = await startRun({ scenario: lesson.scenario, seed: lesson.seed, steps: [] });
  await run.runToEnd(60_000);
  const stopMs = run.events.find((event) => isQuestionEvent(lesson.question, event))?.atMs ?? 0;
  const cast = new ClientCast(run.events, run.etcdTrace);
  const history = new StateHistory(run.events);
  const sceneAt = (atMs: number, isGuessing = false) =>
    cast.scene(history.at(atMs), atMs, isGuessing);
  return { cast, stopMs, sceneAt, ...explainRun(lesson, run.events, stopMs) };
}

const processes = (scene: Scene) =>
  scene.processes.map(({ name, appearance, caption }) => `${name} ${appearance}: ${caption}`);
const values = ({ stores }: Scene) =>
  stores.map(
    ({ name, values }) =>
      `${name} ${values.map(({ text, isStale }) => `${text}${isStale ? " (stale)" : ""}`).join(", ")}`,
  );

test("a partitioned member keeps its stale copy, which is hidden until the guess", async () => {
  const { sceneAt, stopMs, verdictMs } = await play("08-which-price");
  assert.deepEqual(values(sceneAt(stopMs, true)), [
    "etcd-1 price: ?",
    "etcd-3 price: ?",
    "etcd-2 price: ?",
  ]);
  const scene = sceneAt(verdictMs);
  assert.deepEqual(values(scene), [
    "etcd-1 price: 12",
    "etcd-3 price: 10 (stale)",
    "etcd-2 price: 12",
  ]);
  assert.deepEqual(processes(scene), [
    "office idle: Wrote price = 12",
    "shop idle: Read price = 10",
  ]);
  assert.equal(scene.keys, undefined);
});

test("no copy changes before a quorum has the write", async () => {
  const { sceneAt, stopMs, verdictMs } = await play("06-timed-out");
  assert.equal(sceneAt(stopMs).headline.title, "shop-a's write timed out after 7.0 s.");
  assert.equal(values(sceneAt(stopMs))[0], "etcd-1 stock: 10");
  assert.deepEqual(values(sceneAt(verdictMs)).slice(0, 2), ["etcd-1 stock: 9", "etcd-2 stock: 9"]);
});

test("a new etcd leader restarts a dead worker's lease, and the messages lead to the handover", async () => {
  const { cast, sceneAt, stopMs, verdictMs, sum } = await play("09-lock-of-six-seconds");
  const leaderDiesMs = stopMs + 2000;
  const keys = (atMs: number) =>
    sceneAt(atMs).keys?.rows.map((key) => `${key?.position} ${key?.caption}`);
  assert.deepEqual(keys(leaderDiesMs - 1), ["1 lease: 4 s left", "2 6 s lease"]);
  assert.deepEqual(keys(leaderDiesMs + 100), ["1 lease: no timer", "2 lease: no timer"]);
  assert.deepEqual(keys(verdictMs), ["0 its lease expired", "1 6 s lease"]);
  assert.deepEqual(processes(sceneAt(verdictMs)), [
    "worker-1 dead: Crashed",
    "worker-2 leads: Holds the lock",
  ]);
  const [leaseLane] = cast.lanes([]);
  assert.deepEqual(
    leaseLane?.spans.map(({ caption }) => caption),
    ["6 s left", "restarted: 7 s left"],
  );
  assert.deepEqual(
    cast.messages
      .filter(({ atMs }) => atMs > leaderDiesMs)
      .map(({ kind, from, to }) => `${kind} ${from} ${to}`)
      .sort(),
    ["reply etcd-2 worker-2", "vote etcd-1 etcd-2", "write etcd-2 etcd-1"],
  );
  assert.equal(sum, "2.0 s lease + 1.2 s election + 7.1 s restarted lease = 10.3 s");
  assert.match(Object.values(sceneAt(verdictMs).headline).join(), /10\.3 s/);
});

test("a write without the lock is shown as a problem", async () => {
  const { sceneAt, verdictMs } = await play("14-late-write");
  const scene = sceneAt(verdictMs);
  assert.equal(processes(scene)[0], "worker-1 keyless: Wrote report = old");
  assert.deepEqual(values(scene), ["etcd report: old, lock: worker-2"]);
  assert.ok(scene.headline.isProblem);
});

test("boxes stay inside the diagram and never overlap, whatever their number", async () => {
  const { sceneAt, verdictMs } = await play("14-late-write");
  const { keys, ...base } = sceneAt(verdictMs);
  const repeat = <Item>([item]: readonly Item[], length: number) =>
    Array.from({ length }, () => item as Item);
  const work = { caption: "", isProblem: false };
  for (const isNarrow of [false, true]) {
    for (const [processCount = 0, storeCount = 0] of [
      [0, 1],
      [1, 3],
      [3, 4],
      [6, 7],
      [2, 2],
    ]) {
      const rows = repeat(keys?.rows ?? [], processCount);
      for (const extra of [{}, { work }, { keys: { title: "", rows } }]) {
        const scene = {
          ...base,
          ...extra,
          processes: repeat(base.processes, processCount),
          stores: repeat(base.stores, storeCount),
        };
        const layout = layOutScene(scene, isNarrow);
        const boxes = [
          ...layout.processes,
          ...layout.stores,
          ...layout.keys,
          layout.work ?? [],
        ].flat();
        for (const a of boxes) {
          assert.ok(a.x + a.width <= layout.width && a.y + a.height <= layout.height);
          const overlapping = boxes.filter(
            (b) =>
              a.x < b.x + b.width &&
              b.x < a.x + a.width &&
              a.y < b.y + b.height &&
              b.y < a.y + a.height,
          );
          assert.deepEqual(overlapping, [a]);
        }
      }
    }
  }
});
