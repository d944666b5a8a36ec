import assert from "node:assert/strict";
import { test } from "node:test";
import { copyData, decodeData, encodeData, isSameData } from "./plain-data.ts";
import { StateRecords } from "./state-records.ts";
import { listTable, mapTable, TrackedMap } from "./state-table.ts";

const samples: readonly unknown[] = [
  [null, undefined, 0, "", false],
  -(2n ** 70n),
  Infinity,
  new Uint8Array([0, 255]),
  new Uint8Array([0, 254]),
  new Set(["a", 1n]),
  new Set(["a"]),
  new Map([["a", { b: [new Map([[1n, undefined]])] }]]),
  new Map([["a", { b: [new Map([[2n, undefined]])] }]]),
  { $bigint: "not a number" },
  { a: 1 },
  { a: 1, b: 2 },
];

test("plain data survives encoding, and equals only itself", () => {
  for (const sample of samples) {
    const copy = decodeData(encodeData(sample));
    assert.deepEqual(copy, sample);
    assert.deepEqual(copyData(sample), sample);
    assert.deepEqual(
      samples.filter((other) => isSameData(other, copy)),
      [sample],
    );
  }
});

test("a closure or a class instance is refused instead of being saved as an empty object", () => {
  assert.throws(
    () => encodeData({ run: () => {} }),
    /only plain data can be saved, not a Function/,
  );
  assert.throws(() => encodeData([new WeakMap()]), /not a WeakMap/);
});

function createState() {
  const [list, small, large] = [
    [] as { n: number }[],
    new Map<string, number[]>(),
    new TrackedMap<number>(),
  ];
  const tables = {
    list: listTable(list, (item) => list.push(item)),
    small: mapTable(small),
    large,
  };
  return { list, small, large, records: new StateRecords(tables) };
}

test("tables report additions, changes and deletions, and keep their order across restarts", () => {
  const disk = new Map<string, string>();
  let state = createState();
  const restart = () => {
    const changes = state.records.takeChanges();
    for (const [key, text] of changes) text === undefined ? disk.delete(key) : disk.set(key, text);
    const before = state;
    state = createState();
    state.records.restore([["future/row", "[99,1]"], ...[...disk].toReversed()]);
    for (const name of ["list", "small", "large"] as const)
      assert.deepEqual([...state[name]], [...before[name]]);
    return changes.map(([key]) => key);
  };
  state.list.push({ n: 0 }, { n: 1 });
  state.small.set("z", [1]).set("a/b", []).set("gone", []);
  state.large.set("z", 1).set("a", 2).set("gone", 3);
  restart();
  assert.deepEqual(restart(), []);
  state.list.shift();
  state.list.push({ n: 2 });
  state.small.get("z")?.push(2);
  state.small.delete("gone");
  state.large.set("z", 4).delete("gone");
  assert.deepEqual(restart(), [
    "list/2",
    "list/0",
    "small/z",
    "small/gone",
    "large/z",
    "large/gone",
  ]);
  state.list.splice(0, 2, { n: 3 });
  assert.deepEqual(restart(), ["list/3", "list/1", "list/2"]);
});
