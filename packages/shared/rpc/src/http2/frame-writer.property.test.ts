import assert from "node:assert/strict";
import { Duplex } from "node:stream";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";
import { createVirtualClock } from "@leaderlab/clock";
import * as fc from "fast-check";
import {
  flags,
  frameHeadBytes,
  frameOf,
  frameTypes,
  preface,
  readFrameHead,
  settingIds,
  uint32,
} from "./frames.ts";
import { encodeHeaders } from "./hpack-encoder.ts";
import { Http2Connection } from "./http2-connection.ts";
import type { Http2Stream } from "./http2-stream.ts";

const windowBytes = 65_535;
/** The most that the socket may buffer: what it gets before it reports that it is full, a frame, and frame headers. */
const maxHeldBytes = 2 * 64 * 1024 + 4096;

/** A socket whose kernel accepts a write at once and completely, or in parts and later, as the test decides. */
class SlowSocket extends Duplex {
  readonly taken: Buffer[] = [];
  #isOpen = true;
  #rest: { readonly bytes: Buffer; readonly done: () => void } | undefined;

  override _read(): void {}

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.#rest = { bytes, done };
    if (this.#isOpen) this.accept(bytes.length);
  }

  /** Whether the kernel accepts writes immediately. */
  set isOpen(isOpen: boolean) {
    this.#isOpen = isOpen;
    if (isOpen) this.accept(Number.POSITIVE_INFINITY);
  }

  /** Accepts this many bytes of the pending write. */
  accept(count: number): void {
    if (this.#rest === undefined) return;
    const { bytes, done } = this.#rest;
    this.taken.push(bytes.subarray(0, count));
    this.#rest = count < bytes.length ? { bytes: bytes.subarray(count), done } : undefined;
    if (this.#rest === undefined) done();
  }
}

const head = encodeHeaders({ ":method": "POST", ":path": "/a/b", ":scheme": "http" });
const none = Buffer.alloc(0);

/** The response to a call: one message, or one for each size. */
interface Answer {
  readonly isUnary: boolean;
  readonly sizes: readonly number[];
}

/** What has arrived on a stream. */
interface Arrived {
  readonly parts: Buffer[];
  hasEnded: boolean;
}

/** A client that keeps track of the windows that it has granted, and reports whatever exceeds them. */
class AccountingClient {
  readonly socket = new SlowSocket();
  readonly connection: Http2Connection;
  readonly streams = new Map<number, Arrived>();
  /** What may still arrive, by stream; 0 is the connection. */
  readonly #windows = new Map([[0, windowBytes]]);
  #initialWindow = windowBytes;
  /** The acknowledged frame size, and those after it: the server may use any of them. */
  readonly #frameSizes = [16_384];
  /** Called when the server acknowledges the settings, in their order. */
  readonly #untilAcknowledged: (() => void)[] = [() => {}];
  #bytes = Buffer.alloc(0);

  constructor(answers: readonly Answer[]) {
    this.connection = new Http2Connection(this.socket, {
      windowBytes,
      maxHeaderBytes: windowBytes,
      clock: createVirtualClock(),
      onCall: (stream) => void answer(stream, answers[indexOf(stream.id)] as Answer),
      onPing() {},
      onSend() {},
      onClose() {},
    });
    this.say(Buffer.concat([preface, frameOf({ type: frameTypes.settings, stream: 0 }, none)]));
    for (const stream of answers.map((_answer, index) => 2 * index + 1)) {
      this.#windows.set(stream, windowBytes);
      this.streams.set(stream, { parts: [], hasEnded: false });
      const flag = flags.endHeaders | flags.endStream;
      this.say(frameOf({ type: frameTypes.headers, flag, stream }, head));
    }
  }

  say(frames: Buffer): void {
    this.socket.push(frames);
  }

  grant(stream: number, bytes: number): void {
    this.#widen(stream, bytes);
    this.say(frameOf({ type: frameTypes.windowUpdate, stream }, uint32(bytes)));
  }

  setInitialWindow(bytes: number): void {
    const more = bytes - this.#initialWindow;
    this.#initialWindow = bytes;
    const widen = () => {
      for (const stream of this.streams.keys()) this.#widen(stream, more);
    };
    // More is allowed at once, less when the server has acknowledged it.
    if (more > 0) widen();
    this.#set(settingIds.initialWindowSize, bytes, more > 0 ? () => {} : widen);
  }

  setFrameSize(bytes: number): void {
    this.#frameSizes.push(bytes);
    this.#set(settingIds.maxFrameSize, bytes, () => this.#frameSizes.shift());
  }

  reset(stream: number): void {
    this.streams.delete(stream);
    this.say(frameOf({ type: frameTypes.reset, stream }, uint32(8)));
  }

  /** Reads what has arrived. */
  read(): void {
    this.#bytes = Buffer.concat([this.#bytes, ...this.socket.taken.splice(0)]);
    while (this.#bytes.length >= frameHeadBytes) {
      const { length, ...frame } = readFrameHead(this.#bytes, 0);
      const end = frameHeadBytes + length;
      if (this.#bytes.length < end) break;
      this.#receive(frame, this.#bytes.subarray(frameHeadBytes, end));
      this.#bytes = this.#bytes.subarray(end);
    }
  }

  #receive({ type, flag, stream }: { type: number; flag: number; stream: number }, bytes: Buffer) {
    const arrived = this.streams.get(stream);
    if (type === frameTypes.settings && flag === flags.ack) this.#untilAcknowledged.shift()?.();
    if (type === frameTypes.data) {
      assert.equal(arrived?.hasEnded ?? false, false, "bytes behind the end");
      assert.ok(bytes.length <= Math.max(...this.#frameSizes), "a frame that is too large");
      for (const id of [0, stream]) {
        this.#widen(id, -bytes.length);
        assert.ok((this.#windows.get(id) ?? 0) >= 0, `more than the window of ${id}`);
      }
      arrived?.parts.push(bytes);
    }
    if (arrived !== undefined && (flag & flags.endStream) !== 0) arrived.hasEnded = true;
  }

  #widen(stream: number, bytes: number): void {
    this.#windows.set(stream, (this.#windows.get(stream) ?? 0) + bytes);
  }

  #set(id: number, value: number, onAcknowledged: () => void): void {
    this.#untilAcknowledged.push(onAcknowledged);
    const payload = Buffer.concat([Buffer.from([0, id]), uint32(value)]);
    this.say(frameOf({ type: frameTypes.settings, stream: 0 }, payload));
  }
}

const indexOf = (stream: number) => (stream - 1) / 2;
const piecesOf = ({ sizes }: Answer) => sizes.map((size, index) => Buffer.alloc(size, index + 1));

async function answer(stream: Http2Stream, answer: Answer): Promise<void> {
  stream.discard();
  const [head, trailers] = [{ ":status": 200 }, { "grpc-status": "0" }];
  const pieces = piecesOf(answer);
  if (answer.isUnary) return stream.sendUnary(head, Buffer.concat(pieces), trailers);
  stream.sendHeaders(head, false);
  for (const piece of pieces) if (!stream.data(piece)) await stream.drained();
  stream.trailers(trailers);
}

const bytes = (max: number) => fc.integer({ min: 1, max });
const call = fc.nat({ max: 3 });
const step = fc.oneof(
  fc.record({ grant: fc.nat({ max: 4 }), bytes: bytes(200_000) }),
  fc.record({ initialWindow: fc.nat({ max: 300_000 }) }),
  fc.record({ frameSize: fc.integer({ min: 16_384, max: 200_000 }) }),
  fc.record({ isOpen: fc.boolean() }),
  fc.record({ take: bytes(100_000) }),
  fc.record({ reset: call }),
);
const answers = fc.array(
  fc.record({
    isUnary: fc.boolean(),
    sizes: fc.array(bytes(100_000), { minLength: 1, maxLength: 4 }),
  }),
  { minLength: 1, maxLength: 4 },
);

const steps = fc.array(step, { maxLength: 30 });

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

function take(client: AccountingClient, next: Step): void {
  const known = [...client.streams.keys()];
  if ("grant" in next) client.grant([0, ...known][next.grant] ?? 0, next.bytes);
  else if ("initialWindow" in next) client.setInitialWindow(next.initialWindow);
  else if ("frameSize" in next) client.setFrameSize(next.frameSize);
  else if ("isOpen" in next) client.socket.isOpen = next.isOpen;
  else if ("take" in next) client.socket.accept(next.take);
  else if (known[next.reset] !== undefined) client.reset(known[next.reset] as number);
}

test("whatever windows, settings and the socket do, every byte arrives, in order, and few bytes wait", async () => {
  await fc.assert(
    fc.property(answers, steps, fc.boolean(), async (answered, steps, isConnectionLast) => {
      const client = new AccountingClient(answered);
      const settle = async () => {
        await turn();
        client.read();
        assert.ok(client.connection.writer.queuedBytes <= maxHeldBytes);
      };
      for (const next of steps) {
        take(client, next);
        await settle();
      }
      client.socket.isOpen = true;
      const streams = [...client.streams.keys()];
      for (const stream of isConnectionLast ? [...streams, 0] : [0, ...streams]) {
        client.grant(stream, 10_000_000);
        await settle();
      }
      // The end of a stream is processed one turn after its last frame.
      for (let left = 3; left > 0; left -= 1) await settle();
      for (const [stream, { parts, hasEnded }] of client.streams) {
        const expected = Buffer.concat(piecesOf(answered[indexOf(stream)] as Answer));
        assert.ok(hasEnded, `${stream} has no end`);
        assert.ok(Buffer.concat(parts).equals(expected), `${stream} lost bytes or their order`);
      }
      assert.equal(client.connection.openStreams, 0);
      client.connection.destroy();
    }),
    { numRuns: 100 },
  );
});
