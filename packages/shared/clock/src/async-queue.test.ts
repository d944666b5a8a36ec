import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { AsyncQueue } from "./async-queue.ts";

async function drain<T>(queue: AsyncQueue<T>, items: T[] = []): Promise<T[]> {
  for await (const item of queue) items.push(item);
  return items;
}

test("wakes a waiting consumer and delivers items in order, including undefined", async () => {
  const queue = new AsyncQueue<number | undefined>();
  const drained = drain(queue);
  for (const item of [1, undefined, 3]) queue.push(item);
  queue.end();
  assert.equal(queue.push(4), false);
  assert.deepEqual(await drained, [1, undefined, 3]);
});

test("rejects items beyond its capacity until the consumer makes room", async () => {
  const queue = new AsyncQueue<number>({ capacity: 2 });
  assert.deepEqual([queue.push(1), queue.push(2), queue.push(3)], [true, true, false]);
  await queue[Symbol.asyncIterator]().next();
  assert.deepEqual([queue.push(4), queue.push(5)], [true, false]);
});

test("end throws after the buffered items, close throws at once, and the first error wins", async () => {
  for (const method of ["end", "close"] as const) {
    const queue = new AsyncQueue<number>();
    const items: number[] = [];
    queue.push(1);
    queue[method](new Error("first"));
    queue[method](new Error("second"));
    await assert.rejects(drain(queue, items), /first/);
    assert.deepEqual(items, method === "end" ? [1] : []);
  }
});

test("an abort ends the loop and discards buffered items", async () => {
  const controller = new AbortController();
  const queue = new AsyncQueue<number>({ signal: controller.signal });
  const drained = drain(queue);
  queue.push(1);
  controller.abort();
  assert.deepEqual(await drained, []);
  assert.equal(new AsyncQueue({ signal: controller.signal }).push(1), false);
});

test("leaving the loop closes the queue and removes its abort listener", async () => {
  const { signal } = new AbortController();
  const queue = new AsyncQueue<number>({ signal });
  queue.push(1);
  for await (const _item of queue) break;
  assert.equal(queue.push(2), false);
  assert.equal(getEventListeners(signal, "abort").length, 0);
});
