import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { waitForAbort } from "./wait-for-abort.ts";

test("waits on one signal share a listener, so that Node does not warn of a leak", async () => {
  const controller = new AbortController();
  const waits = Array.from({ length: 3 }, () => waitForAbort(controller.signal));
  assert.equal(getEventListeners(controller.signal, "abort").length, 1);
  controller.abort();
  await Promise.all([...waits, waitForAbort(controller.signal)]);
  assert.equal(getEventListeners(controller.signal, "abort").length, 0);
});
