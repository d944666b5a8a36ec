import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { createTerminalKeys } from "./terminal-keys.ts";

function keyboard() {
  const events = new EventEmitter();
  const did: string[] = [];
  const pressed: string[] = [];
  let isInForeground = true;
  const stream = {
    on: events.on.bind(events),
    off: events.off.bind(events),
    pause: () => did.push("pause"),
    resume: () => did.push("resume"),
    setRawMode: (isRaw: boolean) => did.push(isRaw ? "raw" : "usual"),
  };
  const keys = createTerminalKeys({
    stream: stream as never,
    isInForeground: () => isInForeground,
    raise: (signal) => did.push(signal),
    onContinue(listener) {
      events.on("continue", listener);
      return () => events.off("continue", listener);
    },
  });
  return {
    did,
    pressed,
    hangUp: () => events.emit("error", new Error("read EIO")),
    listen: () => keys.listen((key) => pressed.push(key)),
    press: (text: string) => events.emit("data", Buffer.from(text)),
    continue(inForeground: boolean) {
      isInForeground = inForeground;
      events.emit("continue");
    },
  };
}

test("keys are reported one at a time, but neither what is pasted nor keys with a name", () => {
  const { listen, press, pressed, did } = keyboard();
  const end = listen();
  for (const text of ["k", "\r", "\x1b[A", "kill", "\t", "é"]) press(text);
  assert.deepEqual(pressed, ["k", "\r"]);
  end();
  press("k");
  assert.deepEqual([pressed.length, did], [2, ["raw", "resume", "usual", "pause"]]);
});

test("Ctrl-C and Ctrl-Z are signals; a job in the background does not touch the terminal", () => {
  const { listen, press, did, continue: proceed } = keyboard();
  listen();
  did.length = 0;
  press("\x03");
  press("\x1a");
  assert.deepEqual(did.splice(0), ["SIGINT", "usual", "pause", "SIGTSTP"]);
  proceed(false);
  assert.deepEqual(did, []);
  proceed(true);
  assert.deepEqual(did, ["raw", "resume"]);
});

test("a job that stops listening in the background does not take the terminal back later", () => {
  const { listen, did, continue: proceed } = keyboard();
  const end = listen();
  proceed(false);
  did.length = 0;
  end();
  proceed(true);
  assert.deepEqual(did, []);
});

test("a terminal that hangs up does not end the process, even after listening has stopped", () => {
  const { listen, hangUp } = keyboard();
  const stop = listen();
  assert.doesNotThrow(hangUp);
  stop();
  assert.doesNotThrow(hangUp);
});
