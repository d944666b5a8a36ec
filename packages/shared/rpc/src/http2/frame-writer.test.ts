import assert from "node:assert/strict";
import { PassThrough } from "node:stream";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { FrameWriter } from "./frame-writer.ts";
import { flags, frameOf, frameTypes } from "./frames.ts";

/** What grpc-go sends to measure a connection. */
const measuring = Buffer.from([2, 4, 16, 16, 9, 14, 7, 7]);
const pong = (payload: Buffer) =>
  frameOf({ type: frameTypes.ping, flag: flags.ack, stream: 0 }, payload);

function openWriter() {
  const clock = createVirtualClock();
  const transport = new PassThrough();
  const writer = new FrameWriter(transport, clock, { onSend() {}, onWritten() {} });
  const stream = { id: 1, sendWindow: 100, send() {} };
  return { clock, transport, writer, stream };
}

test("the ACK of a BDP ping follows the reply that completes 32 KiB of data", () => {
  const { transport, writer, stream } = openWriter();
  const payload = Buffer.alloc(2048);
  const reply = frameOf({ type: frameTypes.data, stream: 1 }, payload);
  for (const sample of ["first", "second"]) {
    writer.batch(() => writer.pong(measuring));
    assert.equal(transport.read(), null);
    for (let replies = 1; replies < 16; replies += 1) {
      writer.batch(() => writer.data(stream, payload));
      assert.deepEqual(transport.read(), reply, `reply ${replies} of the ${sample} sample`);
    }
    writer.batch(() => writer.data(stream, payload));
    assert.deepEqual(transport.read(), Buffer.concat([reply, pong(measuring)]));
  }
});

test("the ACK of a BDP ping waits no longer than 250 ms for data", async () => {
  const { clock, transport, writer } = openWriter();
  writer.batch(() => writer.pong(measuring));
  await clock.advance(249);
  assert.equal(transport.read(), null);
  await clock.advance(1);
  assert.deepEqual(transport.read(), pong(measuring));
});

test("any other ping is answered without waiting for a reply", async () => {
  const { transport, writer } = openWriter();
  writer.batch(() => writer.pong(Buffer.alloc(8)));
  await new Promise((resolve) => transport.once("readable", resolve));
  assert.deepEqual(transport.read(), pong(Buffer.alloc(8)));
});
