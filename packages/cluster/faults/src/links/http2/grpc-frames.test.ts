import assert from "node:assert/strict";
import { test } from "node:test";
import { flags, frameOf, frameTypes, preface, readFrameHead, uint32 } from "@leaderlab/rpc/http2";
import type { ChunkContent, Direction } from "../../common/toxic.ts";
import { buildDataFrames } from "./build-frames.ts";
import { relevantStreams } from "./etcd-messages.ts";
import { GrpcFilter } from "./grpc-filter.ts";
import { type Classify, GrpcMessageFilter } from "./grpc-message-filter.ts";

const keepAlivePath = "/etcdserverpb.Lease/LeaseKeepAlive";
const watchPath = "/etcdserverpb.Watch/Watch";
const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
const join = (...parts: readonly Buffer[]) => Buffer.concat(parts);
const nothing = Buffer.alloc(0);
const classifierOf = (path: string) => relevantStreams.get(path)?.classify as Classify;
const message = (body: Buffer, compression = 0) =>
  join(Buffer.of(compression), uint32(body.length), body);
const keepAlive = (lease: number) => message(Buffer.of(0x08, lease));
const data = (payload: Buffer, flag = 0, stream = 1) =>
  frameOf({ type: frameTypes.data, flag, stream }, payload);
/** A header block of literals without indexing (RFC 7541, section 6.2.2). */
const block = (...fields: readonly (readonly [string, string])[]) =>
  join(
    ...fields.flatMap((field) => [
      Buffer.of(0),
      ...field.map((text) => join(Buffer.of(text.length), Buffer.from(text))),
    ]),
  );
const headers = (payload: Buffer, flag: number = flags.endHeaders, stream = 1) =>
  frameOf({ type: frameTypes.headers, flag, stream }, payload);
const credit = (bytes: number) =>
  join(
    ...[1, 0].map((stream) => frameOf({ type: frameTypes.windowUpdate, stream }, uint32(bytes))),
  );

test("a keep-alive's lease is read from protobuf, past fields of every wire type", () => {
  const cases = [
    ["08 96 01", 150n],
    ["08 7f", 127n],
    ["08 80 01", 128n],
    ["08 ff ff ff ff ff ff ff ff ff 01", 2n ** 64n - 1n],
    ["08 ff ff ff ff ff ff ff ff ff 7f", 2n ** 64n - 1n],
    ["10 96 01 08 05", 5n],
    ["12 02 08 01 08 05", 5n],
    ["11 0801080108010801 08 05", 5n],
    ["15 08010801 08 05", 5n],
    ["", 0n],
    ["08", 0n],
    ["08 80", 0n],
    ["80", 0n],
    ["12", 0n],
    ["13 08 05", 0n],
    ["09 0500000000000000", 0n],
    ["08 ff ff ff ff ff ff ff ff ff ff 01", 0n],
  ] as const;
  const classify = classifierOf(keepAlivePath);
  for (const [bytes, lease] of cases) {
    assert.deepEqual(classify(hex(bytes), true), { kind: "keepAlive", lease }, bytes);
  }
  assert.equal(classify(hex("08 05"), false), "unknown");
});

test("a watch response has events as soon as field 11 begins, and none when it ends without it", () => {
  const classify = classifierOf(watchPath);
  assert.deepEqual(classify(hex("0a 02 1805 10 01 5a"), false), { kind: "watchEvents" });
  assert.equal(classify(hex("0a 02 5a00 18 01"), true), "other");
  assert.equal(classify(hex("0a 02 5a00 18 01"), false), "unknown");
  assert.equal(classify(hex("58"), true), "other");
});

const isSeventh = (content: ChunkContent) => content.kind !== "keepAlive" || content.lease === 7n;

test("the same messages are dropped wherever a stream is split; compressed ones pass", () => {
  const compressed = message(hex("08 07"), 1);
  const all = join(keepAlive(1), keepAlive(7), compressed, keepAlive(7), message(nothing));
  for (let cut = 0; cut <= all.length; cut++) {
    const filter = new GrpcMessageFilter(classifierOf(keepAlivePath), isSeventh);
    const [one, other] = [filter.apply(all.subarray(0, cut)), filter.apply(all.subarray(cut))];
    assert.deepEqual(join(one.kept, other.kept), join(keepAlive(1), compressed, message(nothing)));
    assert.deepEqual(
      [one.droppedMessageBytes + other.droppedMessageBytes, filter.isEmpty],
      [14, true],
    );
  }
});

test("a message that cannot be classified is held until it is whole, or for 4,096 bytes", () => {
  const filter = new GrpcMessageFilter(
    () => "unknown",
    () => true,
  );
  assert.deepEqual(filter.apply(keepAlive(7)), { kept: keepAlive(7), droppedMessageBytes: 0 });
  const large = message(Buffer.alloc(5000));
  const keptOf = (from: number, to: number) => filter.apply(large.subarray(from, to)).kept.length;
  assert.deepEqual([keptOf(0, 4100), keptOf(4100, 4101), keptOf(4101, 5005)], [0, 4101, 904]);
});

test("a payload is sent in frames of 16,384 bytes, of which only the last ends the stream", () => {
  const framesOf = (bytes: number, endsStream: boolean) =>
    buildDataFrames(3, Buffer.alloc(bytes), endsStream).map((frame) => {
      const { length, flag } = readFrameHead(frame, 0);
      return `${length}/${flag}`;
    });
  assert.deepEqual(framesOf(0, false), []);
  assert.deepEqual(framesOf(0, true), ["0/1"]);
  assert.deepEqual(framesOf(1, false), ["1/0"]);
  assert.deepEqual(framesOf(16_384, true), ["16384/1"]);
  assert.deepEqual(framesOf(16_385, true), ["16384/0", "1/1"]);
});

/** A connection that loses watch events and the keep-alives of lease 7; stream 1 is open if it has a path. */
function connection(path?: string) {
  const sent: [Direction, Buffer][] = [];
  const filter = new GrpcFilter({
    shouldDrop: (_direction, content) => isSeventh(content),
    send: (direction, bytes) => sent.push([direction, bytes]),
  });
  const pass = (direction: Direction, ...parts: readonly Buffer[]) =>
    join(...filter.filter(direction, join(...parts)));
  const assertPasses = (direction: Direction, ...parts: readonly Buffer[]) =>
    assert.ok(pass(direction, ...parts).equals(join(...parts)));
  if (path !== undefined) assertPasses("toServer", preface, headers(block([":path", path])));
  return { filter, sent, pass, assertPasses };
}
const ping = frameOf({ type: frameTypes.ping, stream: 0 }, Buffer.alloc(8));

test("a lost message is cut out of a connection wherever its bytes are split, and its credit is returned", () => {
  const fields = block(["x", ":path"], [":path", keepAlivePath]);
  const { continuation: type } = frameTypes;
  const opening = join(
    preface,
    headers(fields.subarray(0, 5), 0),
    frameOf({ type, flag: flags.endHeaders, stream: 1 }, fields.subarray(5)),
    data(keepAlive(1)),
  );
  const all = join(opening, data(keepAlive(7)), ping, data(keepAlive(7), 0, 3));
  for (let cut = 0; cut <= all.length; cut++) {
    const { pass, sent } = connection();
    const out = join(pass("toServer", all.subarray(0, cut)), pass("toServer", all.subarray(cut)));
    assert.deepEqual(out, join(opening, ping, data(keepAlive(7), 0, 3)), `split at ${cut}`);
    assert.deepEqual(sent, [["toClient", credit(7)]]);
  }
});

test("a rewritten frame keeps its other messages and the stream's end, and its padding is credited", () => {
  const { pass, sent, assertPasses } = connection(keepAlivePath);
  const padded = (payload: Buffer, flag = 0) =>
    data(join(Buffer.of(2), payload, Buffer.alloc(2)), flags.padded | flag);
  assertPasses("toServer", padded(keepAlive(1)));
  assertPasses("toServer", data(Buffer.of(9, 0), flags.padded));
  assert.deepEqual(
    pass("toServer", padded(join(keepAlive(7), keepAlive(2)), flags.endStream)),
    data(keepAlive(2), flags.endStream),
  );
  assert.deepEqual(sent, [["toClient", credit(10)]]);
});

test("a message in two frames is held until it is known, and costs no credit if it passes", () => {
  const { pass, sent } = connection(keepAlivePath);
  const both = join(keepAlive(1), keepAlive(2));
  assert.deepEqual(pass("toServer", data(both.subarray(0, 6))), nothing);
  assert.deepEqual(pass("toServer", data(both.subarray(6, 13))), data(keepAlive(1)));
  assert.deepEqual(pass("toServer", data(both.subarray(13))), data(keepAlive(2)));
  assert.deepEqual(sent, []);
});

test("credit waits for the end of a frame that is on its way to the sender", () => {
  const { pass, sent, assertPasses } = connection(watchPath);
  assertPasses("toServer", ping.subarray(0, 10));
  assert.deepEqual(pass("toClient", data(message(hex("5a 00")))), nothing);
  assertPasses("toServer", ping.subarray(10, 16));
  assert.deepEqual(pass("toServer", ping.subarray(16)), join(ping.subarray(16), credit(7)));
  assertPasses("toServer", ping);
  assert.deepEqual(sent, []);
});

test("messages pass in the other direction, on other methods, and after a reset or the trailers", () => {
  const lost = data(keepAlive(7));
  connection(keepAlivePath).assertPasses("toClient", lost);
  connection("/etcdserverpb.KV/Put").assertPasses("toServer", lost);
  const reset = frameOf({ type: frameTypes.reset, stream: 1 }, uint32(8));
  const ending = flags.endHeaders | flags.endStream;
  const cases = [
    ["toServer", reset, lost],
    ["toClient", headers(hex("ff"), ending), lost],
    ["toClient", headers(hex("ff")), nothing],
    ["toServer", headers(block(["x", "y"]), ending), nothing],
    ["toClient", frameOf({ type: frameTypes.continuation, stream: 1 }, hex("ff")), nothing],
  ] as const;
  for (const [direction, frame, expected] of cases) {
    const { pass, assertPasses, filter } = connection(keepAlivePath);
    assertPasses(direction, frame);
    assert.deepEqual([pass("toServer", lost), filter.canRead], [expected, true]);
  }
});

test("after headers that cannot be decoded, or a frame above 1 MiB, everything passes unread", () => {
  const mebibyte = 1024 * 1024;
  const unreadable = [
    headers(hex("ff ff ff")),
    frameOf({ type: frameTypes.continuation, stream: 1 }, nothing),
    data(Buffer.alloc(mebibyte + 1)).subarray(0, 9),
  ];
  for (const frame of unreadable) {
    const { filter, assertPasses } = connection(keepAlivePath);
    assertPasses("toServer", ping, frame, data(keepAlive(7)), Buffer.of(0));
    assertPasses("toServer", data(keepAlive(7)));
    assert.equal(filter.canRead, false);
  }
  const { filter, assertPasses } = connection(keepAlivePath);
  assertPasses("toServer", data(message(Buffer.alloc(mebibyte - 5), 1)));
  assert.equal(filter.canRead, true);
});
