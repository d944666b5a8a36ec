import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { scanMap } from "./scan-map.ts";
import { SortedEntries } from "./sorted-entries.ts";

const name = fc.integer({ min: 0, max: 1500 }).map((number) => String(number));
const write = fc.tuple(
  name,
  fc.option(
    name.map((text) => Buffer.from(text)),
    { nil: undefined },
  ),
);
const bytes = (text: string) => Buffer.from(text, "latin1");

test("entries are those of a map, in order, through any changes", async () => {
  const batches = fc.array(fc.array(write, { maxLength: 400 }), { maxLength: 6 });
  const ranges = fc.array(fc.tuple(name, name, fc.nat(300), fc.boolean()), { maxLength: 10 });
  await fc.assert(
    fc.property(fc.array(name), batches, ranges, async (first, changes, asked) => {
      const model = new Map(first.map((text) => [text, bytes(text)]));
      let entries = SortedEntries.from(model);
      for (const change of changes) {
        entries = entries.with(new Map(change));
        for (const [text, value] of change) {
          if (value === undefined) model.delete(text);
          else model.set(text, value);
        }
      }
      const all = scanMap(model, bytes(""), bytes("\xff"), { limit: model.size });
      assert.deepEqual([...entries], all);
      for (const [start, end, limit, isReversed] of asked) {
        const options = { limit, isReversed };
        const expected = scanMap(model, bytes(start), bytes(end), options);
        assert.deepEqual(await entries.scan(bytes(start), bytes(end), options), expected);
        assert.deepEqual(await entries.get(bytes(start)), model.get(start));
      }
    }),
    { numRuns: 50 },
  );
});

test("entries do not change when others are derived from them", async () => {
  const before = SortedEntries.from(new Map([["a", bytes("1")]]));
  const after = before.with(new Map([["a", undefined]]));
  assert.equal(String(await before.get(bytes("a"))), "1");
  assert.equal(await after.get(bytes("a")), undefined);
  assert.deepEqual([...after], []);
});

test("entries do not keep the buffers that they came in, whose blocks of memory are larger", async () => {
  const value = bytes("1");
  const entries = SortedEntries.from(new Map([["a", value]])).with(new Map([["b", value]]));
  value.fill(0);
  assert.deepEqual(
    [...entries].map((entry) => String(entry.value)),
    ["1", "1"],
  );
});

test("a scan includes its start and excludes its end, in either direction", async () => {
  const [a, b, c] = [Buffer.from("a"), Buffer.from("b"), Buffer.from("c")];
  const entries = SortedEntries.from(new Map([a, b, c].map((key) => [String(key), key])));
  for (const isReversed of [false, true]) {
    const found = await entries.scan(b, c, { limit: 9, isReversed });
    assert.deepEqual(found, [{ key: b, value: b }]);
  }
});
