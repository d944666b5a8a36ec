import assert from "node:assert/strict";
import { test } from "node:test";
import { FastAbortController, FastAbortSignal } from "./fast-abort.ts";

/** Runs a fixed sequence of aborts with the given classes, and returns what the listeners saw. */
function observe(Controller: typeof FastAbortController, Signal: typeof FastAbortSignal) {
  const seen: unknown[] = [];
  const [first, second, third] = [new Controller(), new Controller(), new Controller()];
  const either = Signal.any([first.signal, second.signal]);
  const listen = (signal: FastAbortSignal, name: string) => {
    const listener = () => seen.push([name, signal.aborted, signal.reason]);
    signal.addEventListener("abort", listener);
    signal.addEventListener("abort", listener);
    return () => signal.removeEventListener("abort", listener);
  };
  listen(either, "either");
  listen(Signal.any([either]), "nested");
  listen(first.signal, "removed early")();
  first.signal.addEventListener("abort", () => removeLate());
  const removeLate = listen(first.signal, "removed by a listener");
  listen(first.signal, "first");
  listen(second.signal, "second");
  first.signal.throwIfAborted();
  first.abort("one");
  listen(first.signal, "too late");
  first.abort("again");
  second.abort("two");
  third.abort();
  assert.throws(() => third.signal.throwIfAborted(), { name: "AbortError" });
  return [...seen, first.signal.reason, either.reason, Signal.any([second.signal]).reason];
}

test("signals call the same listeners as the built-in ones, in the same order", () => {
  const expected = observe(AbortController as never, AbortSignal as never);
  assert.equal(expected.length, 7);
  assert.deepEqual(observe(FastAbortController, FastAbortSignal), expected);
});
