import assert from "node:assert/strict";
import { test } from "node:test";
import { RecentRecords } from "./recent-records.ts";

const record = (index: number, state = "done") => ({ hash: `hash ${index}`, index, state });
const create = () => new RecentRecords<ReturnType<typeof record>>(({ state }) => state === "held");

test("the latest 100 records are kept, and an older one until it is resolved", () => {
  const records = create();
  records.set(record(1, "held"));
  for (let index = 2; index <= 1000; index++) records.set(record(index));
  const indexes = () => records.list().map(({ index }) => index);
  const latest = Array.from({ length: 100 }, (_, age) => 1000 - age);
  assert.deepEqual(indexes(), [...latest, 1]);
  records.set(record(1));
  assert.deepEqual(indexes(), latest);
});

test("no unresolved record is dropped", () => {
  const records = create();
  for (let index = 1; index <= 1000; index++) records.set(record(index, "held"));
  assert.equal(records.list().length, 1000);
});

test("a reload follows a database that was rolled back, and does not undo a newer write", () => {
  const records = create();
  for (const index of [1, 2, 3]) records.set(record(index));
  records.startReload();
  records.set(record(2, "written"));
  for (const index of [1, 2]) records.load(record(index, "read"));
  assert.equal(records.list().length, 3);
  records.finishReload();
  assert.deepEqual(records.list(), [record(2, "written"), record(1, "read")]);
});
