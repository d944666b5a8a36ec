import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { isEmptyRange } from "../common/key-range.ts";
import { arbitraryRange } from "../testing/arbitrary-operations.ts";
import { Watcher, type WatchingStream } from "./watcher.ts";
import { WatcherGroup } from "./watcher-group.ts";

const stream = {} as WatchingStream;

test("a key finds exactly its watchers, as they are added and removed", async () => {
  const command = fc.record({
    range: arbitraryRange.filter((range) => !isEmptyRange(range)),
    isDelete: fc.boolean(),
    which: fc.nat(99),
  });
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 60, size: "max" }), (commands) => {
      const [group, watchers] = [new WatcherGroup(), new Set<Watcher>()];
      for (const [id, { range, isDelete, which }] of commands.entries()) {
        const chosen = isDelete ? [...watchers][which % Math.max(1, watchers.size)] : undefined;
        if (chosen !== undefined) {
          group.delete(chosen);
          watchers.delete(chosen);
        } else {
          const watcher = new Watcher(stream, BigInt(id), range, 1);
          group.add(watcher);
          watchers.add(watcher);
        }
      }
      for (const key of ["a", "aa", "ab", "b", "c", "\0", "\xff", "a\0", "other"]) {
        const found = group.findWatchers(key);
        const expected = [...watchers].filter((watcher) => watcher.watches(key));
        assert.deepEqual(new Set(found), new Set(expected));
        assert.equal(found.length, expected.length);
      }
    }),
  );
});

test("finding the watchers of a key costs nothing for watchers of other keys", () => {
  const group = new WatcherGroup();
  for (let index = 0; index < 20_000; index++) {
    const key = String(index).padStart(6, "0");
    group.add(new Watcher(stream, BigInt(index), { key, rangeEnd: `${key}~` }, 1));
    group.add(new Watcher(stream, BigInt(index), { key, rangeEnd: "" }, 1));
  }
  let looks = 0;
  // A key that counts how often it is compared.
  const key = {
    [Symbol.toPrimitive]: () => {
      looks += 1;
      return "012345/a";
    },
  } as unknown as string;
  assert.equal(group.findWatchers(key).length, 1);
  assert.ok(looks < 100, `${looks} comparisons`);
});
