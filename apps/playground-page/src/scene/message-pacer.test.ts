import assert from "node:assert/strict";
import { test } from "node:test";
import { MessagePacer, transitMs } from "./message-pacer.ts";

const request = { atMs: 100, kind: "request", from: "app", to: "etcd", label: "" } as const;
const reply = { ...request, atMs: 102, kind: "reply", from: "etcd", to: "app" } as const;

test("the clock waits just before each message's arrival while it travels", () => {
  const pacer = new MessagePacer([request, reply]);
  let cursorMs = 0;
  const frames = Array.from({ length: 7 }, () => {
    cursorMs = pacer.advance(cursorMs, transitMs / 2, 1);
    const messages = pacer
      .visibleAt(cursorMs, true)
      .map(({ kind, fraction }) => `${kind} ${fraction}`);
    return [cursorMs.toFixed(2), ...messages].join(" ");
  });
  assert.deepEqual(frames, [
    "99.99 request 0",
    "99.99 request 0.5",
    "100.00",
    "101.99 reply 0",
    "101.99 reply 0.5",
    "102.00",
    "402.00",
  ]);
});

test("fast playback skips messages, and seeking abandons the one in transit", () => {
  const pacer = new MessagePacer([request, reply]);
  assert.equal(pacer.advance(0, 100, 60), 6000);
  pacer.advance(0, 200, 1);
  assert.equal(pacer.advance(500, 100, 1), 600);
  assert.deepEqual(pacer.visibleAt(600, true), []);
});

test("a paused run shows the latest message on each link, and none from the future", () => {
  const pacer = new MessagePacer([request, reply]);
  const kindsAt = (atMs: number) => pacer.visibleAt(atMs, false).map(({ kind }) => kind);
  assert.deepEqual([99, 100, 102, 500].map(kindsAt), [[], ["request"], ["reply"], []]);
});
