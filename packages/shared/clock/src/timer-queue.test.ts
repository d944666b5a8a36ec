import assert from "node:assert/strict";
import { test } from "node:test";
import { queryObjects } from "node:v8";
import * as fc from "fast-check";
import { type PendingTimer, TimerQueue } from "./timer-queue.ts";

/** Times within a few seconds, and some far away. */
const momentMs = fc.oneof(fc.nat(20), fc.nat(5000), fc.nat(1e9), fc.constant(Infinity));

test("timers come out in the order of time and insertion, whatever was cancelled before", async () => {
  const moments = fc.array(fc.record({ dueMs: momentMs, cancelled: fc.boolean() }));
  await fc.assert(
    fc.property(moments, (timers) => {
      const queue = new TimerQueue(() => 0);
      const set = timers.map(({ dueMs }) => queue.add(dueMs, () => {}));
      const left = set.filter((timer, index) => {
        if (timers[index]?.cancelled !== true) return true;
        queue.remove(timer);
        queue.remove(timer);
        return false;
      });
      assert.equal(queue.size, left.length);
      const sorted = left.toSorted(compare);
      assert.deepEqual(drained(queue), sorted);
    }),
  );
});

test("a timer that is set while others are being fired still comes out in its place", async () => {
  const steps = fc.array(fc.record({ dueMs: momentMs, takes: fc.nat(2) }));
  await fc.assert(
    fc.property(steps, (timers) => {
      const queue = new TimerQueue(() => 0);
      const waiting = new Set<PendingTimer>();
      for (const { dueMs, takes } of timers) {
        waiting.add(queue.add(dueMs, () => {}));
        for (let taken = 0; taken < takes; taken++) {
          const [first] = [...waiting].toSorted(compare);
          assert.equal(queue.first, first);
          if (first === undefined) break;
          first.cancel();
          waiting.delete(first);
        }
        assert.equal(queue.size, waiting.size);
      }
    }),
  );
});

test("a cancelled timeout leaves nothing in the queue, long before it would be due", () => {
  const queue = new TimerQueue(() => 0);
  const keepAlive = queue.add(1000, () => {});
  const countObjects = () => queryObjects(Object, { format: "count" });
  const before = countObjects();
  const calls = 10_000;
  for (let call = 0; call < calls; call++) queue.add(600_000 + call * 100, () => {}).cancel();
  assert.ok(countObjects() - before < calls / 2);
  assert.equal(queue.first, keepAlive);
});

/** Also where both are at the end of time. */
function compare(a: PendingTimer, b: PendingTimer): number {
  return a.dueMs === b.dueMs ? a.order - b.order : a.dueMs - b.dueMs;
}

function drained(queue: TimerQueue): PendingTimer[] {
  const out: PendingTimer[] = [];
  for (let next = queue.first; next !== undefined; next = queue.first) {
    queue.remove(next);
    out.push(next);
  }
  return out;
}
