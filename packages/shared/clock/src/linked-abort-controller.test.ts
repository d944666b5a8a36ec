import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { LinkedAbortController } from "./linked-abort-controller.ts";

const countListeners = ({ signal }: AbortController) => getEventListeners(signal, "abort").length;

test("a linked controller takes the reason of the first parent that aborts, and leaves the others", () => {
  const [first, second] = [new AbortController(), new AbortController()];
  const early = new LinkedAbortController(first.signal, undefined, second.signal);
  second.abort("stopped");
  const late = new LinkedAbortController(first.signal, second.signal);
  assert.deepEqual([early.signal.reason, late.signal.reason], ["stopped", "stopped"]);
  assert.deepEqual([first.signal.aborted, countListeners(first)], [false, 0]);
});

test("linked controllers share one listener, which is removed with the last of them", () => {
  const parent = new AbortController();
  for (const end of ["abort", "unlink"] as const) {
    const children = Array.from({ length: 20 }, () => new LinkedAbortController(parent.signal));
    for (const child of children) {
      assert.equal(countListeners(parent), 1);
      child[end]();
    }
    assert.equal(countListeners(parent), 0);
  }
});

test("a parent aborts all of its controllers except those that were unlinked", () => {
  const parent = new AbortController();
  const children = Array.from({ length: 3 }, () => new LinkedAbortController(parent.signal));
  children[1]?.unlink();
  parent.abort();
  assert.deepEqual(
    children.map(({ signal }) => signal.aborted),
    [true, false, true],
  );
});
