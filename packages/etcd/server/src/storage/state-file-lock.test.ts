import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { StateFileError } from "./backend/state-file-error.ts";
import { lockStateFile } from "./state-file-lock.ts";

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "leaderlab-own-state-file-"));
  path = join(folder, "state.db");
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Options with a clock that only passes during a sleep, and the messages that are logged. */
function waiting(onSleep: (nowMs: number) => void = () => {}) {
  let nowMs = 0;
  const messages: string[] = [];
  const options = {
    log: (_: string, message: string) => void messages.push(message),
    waitClock: {
      now: () => nowMs,
      async sleep(delayMs: number) {
        nowMs += delayMs;
        onSleep(nowMs);
      },
    },
    beforeWait: async () => void messages.push("before"),
  };
  return { options, messages };
}

test("a server waits for the state file of another one, and says so in etcd's words", async () => {
  const first = await lockStateFile(path, waiting().options);
  const { options, messages } = waiting((nowMs) => {
    if (nowMs > 30_000) first.release();
  });
  const { signal } = new AbortController();
  const second = await lockStateFile(path, { ...options, signal });
  assert.equal(options.waitClock.now() > 30_000, true);
  const [before, own, etcds, ...others] = messages;
  assert.equal(before, "before");
  assert.match(own ?? "", /^another etcd uses this data directory: waiting until it stops/);
  assert.equal(etcds, "db file is flocked by another process, or taking too long");
  assert.deepEqual(others, []);
  second.release();
});

test("without a signal the wait ends after ten seconds", async () => {
  const first = await lockStateFile(path, waiting().options);
  const { options } = waiting();
  const message = `another etcd uses ${path}: stop it first, or choose another file`;
  await assert.rejects(lockStateFile(path, options), new StateFileError(message));
  assert.ok(options.waitClock.now() >= 9900 && options.waitClock.now() < 10_200);
  first.release();
});

test("what is wrong before the wait ends the start: a port that is taken, too", async () => {
  const first = await lockStateFile(path, waiting().options);
  const taken = new Error("taken");
  const beforeWait = () => Promise.reject(taken);
  await assert.rejects(lockStateFile(path, { ...waiting().options, beforeWait }), taken);
  first.release();
});
