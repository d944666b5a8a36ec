import assert from "node:assert/strict";
import { test } from "node:test";
import { currentProcessIdentity, hasExited } from "./process-identity.ts";

test("a process has exited if its pid is unknown, but not if it merely may not be signaled", (t) => {
  // The start time of this process always matches, so only the signal's result decides.
  const identity = currentProcessIdentity();
  assert.equal(hasExited(identity), false);
  for (const [code, expected] of [
    ["ESRCH", true],
    ["EPERM", false],
  ] as const) {
    const kill = t.mock.method(process, "kill", () => {
      throw Object.assign(new Error(`kill ${code}`), { code });
    });
    assert.equal(hasExited(identity), expected, code);
    kill.mock.restore();
  }
});
