import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { exitBySignal, firstSignal, shutdownTimeoutMs } from "./terminal.ts";

test("a command that hangs when it is asked to end is ended within two seconds", async () => {
  const clock = createVirtualClock();
  const terminal = createFakeTerminal({ clock });
  const asked = firstSignal(terminal);
  terminal.signal("SIGTERM");
  assert.equal(await asked, "SIGTERM");
  await clock.advance(shutdownTimeoutMs - 1);
  assert.equal(terminal.forced, undefined);
  await clock.advance(1);
  assert.deepEqual(terminal.forced, { code: 0 });
  assert.ok(shutdownTimeoutMs < 2000);
});

test("a patient command takes as long as it needs, until a second signal", async () => {
  const clock = createVirtualClock();
  const terminal = createFakeTerminal({ clock });
  void firstSignal(terminal, { exitStatus: exitBySignal, disableTimeout: true });
  terminal.signal("SIGINT");
  await clock.advance(3_600_000);
  assert.equal(terminal.forced, undefined);
  terminal.signal("SIGTERM");
  assert.deepEqual(terminal.forced, { signal: "SIGTERM" });
});
