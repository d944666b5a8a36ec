import assert from "node:assert/strict";
import { test } from "node:test";
import type { Scene } from "./scene.ts";
import { layOutScene } from "./scene-layout.ts";

const base: Scene = {
  headline: { title: "", detail: "", isProblem: false },
  processesTitle: "",
  processes: [{ name: "copy-1", appearance: "idle", caption: "", isPartitioned: false }],
  storesTitle: "",
  stores: [
    { name: "etcd", appearance: "follows", caption: "", partitionedFrom: [], clientNodes: [] },
  ],
};
const key = { owner: "copy-1", position: 1, caption: "", isExpiring: false };

test("boxes stay inside the diagram and never overlap, whatever their number", () => {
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
      const rows = repeat([key], processCount);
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
