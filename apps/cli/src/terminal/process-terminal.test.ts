import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createProcessTerminal } from "./process-terminal.ts";

/** A stream whose writes are done at once, fail with `problem`, or never end while it `isStuck`. */
class Output extends EventEmitter {
  readonly writableLength = 0;
  readonly _handle = { setBlocking: (isBlocking: boolean) => (this.isBlocking = isBlocking) };
  isBlocking = true;
  isStuck = false;
  isTTY = false;
  problem: Error | undefined;
  text = "";

  write(text: string, done: (error?: Error) => void): boolean {
    this.text += text;
    if (!this.isStuck) done(this.problem);
    return true;
  }
}

/** Runs synchronous work in which `process` is a fake. */
function inFakeProcess(t: TestContext, work: (fake: ReturnType<typeof fakeProcess>) => void): void {
  const fake = fakeProcess();
  const replaced = t.mock.getter(globalThis, "process", () => fake as unknown as NodeJS.Process);
  try {
    work(fake);
  } finally {
    replaced.mock.restore();
  }
}

function fakeProcess() {
  const events = new EventEmitter();
  const did: string[] = [];
  return Object.assign(events, {
    did,
    pid: 7,
    env: {} as Record<string, string>,
    stdin: { isTTY: false },
    stdout: new Output(),
    stderr: new Output(),
    exit(code: number) {
      events.emit("exit");
      did.push(`exit ${code}`);
      throw exited;
    },
    kill: (pid: number, signal: string) =>
      did.push(events.emit(signal) ? "caught" : `${signal} ends ${pid}`),
  });
}

const exited = new Error("the process has exited");

test("colours need a terminal and no NO_COLOR, and keys need a terminal at both ends", (t) => {
  inFakeProcess(t, (fake) => {
    const facts = () => {
      const { hasColor, isStdoutTty, isStderrTty, keys } = createProcessTerminal();
      return [hasColor, isStdoutTty, isStderrTty, keys !== undefined];
    };
    assert.deepEqual(facts(), [false, false, false, false]);
    fake.stdout.isTTY = true;
    assert.deepEqual(facts(), [true, true, false, false]);
    fake.env["NO_COLOR"] = "1";
    fake.stderr.isTTY = true;
    fake.stdin.isTTY = true;
    assert.deepEqual(facts(), [false, true, true, true]);
  });
});

test("an ending by a signal cleans up once, and raises the signal without its listeners", (t) => {
  inFakeProcess(t, (fake) => {
    fake.stdout.isTTY = true;
    const terminal = createProcessTerminal();
    terminal.onExit(() => fake.did.push("cleaned"));
    terminal.onSignal((signal) => fake.did.push(`asked by ${signal}`));
    assert.deepEqual([fake.stdout.isBlocking, fake.stderr.isBlocking], [false, true]);
    fake.emit("SIGHUP");
    terminal.end({ signal: "SIGHUP" });
    fake.emit("exit");
    assert.deepEqual(fake.did, ["asked by SIGHUP", "cleaned", "SIGHUP ends 7"]);
  });
});

test("output that cannot be written turns only success into the failure code", (t) => {
  const full = new Error("ENOSPC");
  for (const [problem, code, expected] of [
    [undefined, 0, 0],
    [full, 0, 2],
    [full, 1, 1],
  ] as const) {
    inFakeProcess(t, (fake) => {
      const terminal = createProcessTerminal();
      terminal.onExit(() => fake.did.push("cleaned"));
      fake.stdout.problem = problem;
      assert.throws(() => terminal.finish({ code }, 2), exited);
      assert.deepEqual(fake.did, ["cleaned", `exit ${expected}`]);
      const complaint = "leaderlab: the output cannot be written: ENOSPC\n";
      assert.equal(fake.stderr.text, problem === undefined ? "" : complaint);
    });
  }
});

test("a command waits for its reader until a signal ends it, but only for 0.3 s after a signal", (t) => {
  inFakeProcess(t, (fake) => {
    fake.stdout.isStuck = true;
    const finishing = (isAsked: boolean) => {
      const terminal = createProcessTerminal();
      const setTimer = t.mock.method(terminal.clock, "setTimer", createVirtualClock().setTimer);
      terminal.onSignal(() => {});
      if (isAsked) fake.emit("SIGINT");
      terminal.finish({ code: 0 }, 1);
      return setTimer.mock.calls.map((call) => call.arguments);
    };
    assert.deepEqual([finishing(false), fake.listenerCount("SIGINT"), fake.did], [[], 0, []]);
    const [[delayMs, end] = []] = finishing(true);
    assert.equal(delayMs, 300);
    assert.throws(() => end?.(), exited);
  });
});

test("an exit callback that throws is reported, and the others still run", (t) => {
  inFakeProcess(t, (fake) => {
    const terminal = createProcessTerminal();
    terminal.onExit(() => assert.fail("the ready file cannot be removed"));
    terminal.onExit(() => fake.did.push("killed the children"));
    fake.emit("exit");
    assert.deepEqual(fake.did, ["killed the children"]);
    assert.match(fake.stderr.text, /the ready file cannot be removed/);
  });
});
