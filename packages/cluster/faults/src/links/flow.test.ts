import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import type { LinkChunk, Toxic, Verdict } from "../common/toxic.ts";
import { Flow } from "./flow.ts";
import { Link } from "./link.ts";
import { LinkRegistry } from "./link-registry.ts";
import { ConnectionToxics, type DirectedToxic, LinkToxics } from "./link-toxics.ts";

/** A socket that records what is done to it. */
class RecordingSocket extends EventEmitter {
  readonly done: string[] = [];
  isReading = false;
  isFull = false;
  write(bytes: Buffer): boolean {
    this.done.push(bytes.length > 100 ? `${bytes.length} bytes` : String(bytes));
    return !this.isFull;
  }
  end = () => this.done.push("FIN");
  resetAndDestroy = () => this.done.push("RST");
  pause(): void {
    this.isReading = false;
  }
  resume(): void {
    this.isReading = true;
  }
}

const always = (verdict: Verdict): Toxic => ({ openJudge: () => () => verdict });

function flowing(filter?: (bytes: Buffer) => Buffer[]) {
  const clock = createVirtualClock();
  const [source, sink] = [new RecordingSocket(), new RecordingSocket()];
  const toxics = new LinkToxics();
  const counted = { bytes: 0, resets: 0 };
  const flow = new Flow({
    direction: "toServer",
    clock,
    toxics,
    filter,
    source: source as unknown as Socket,
    sink: sink as unknown as Socket,
    connectionToxics: new ConnectionToxics(toxics, createSeededRandom(1)),
    onBytes: (bytes) => {
      counted.bytes += bytes;
    },
    onReset: () => {
      counted.resets += 1;
    },
  });
  toxics.onChange(() => flow.reevaluate());
  return {
    clock,
    source,
    sink,
    counted,
    add: (toxic: Toxic, direction: DirectedToxic["direction"] = "both") =>
      toxics.add({ toxic, direction }),
    send: (what: string | number) =>
      source.emit("data", typeof what === "string" ? Buffer.from(what) : Buffer.alloc(what)),
    /** What the sink newly receives within this time. */
    async within(ms: number) {
      await clock.advance(ms);
      return sink.done.splice(0);
    },
  };
}

test("without toxics, what a filter lets through is forwarded at once, and all bytes are counted", () => {
  const { source, sink, send, counted } = flowing((bytes) =>
    [0, 1, 1].map((from, index) => bytes.subarray(from, index === 2 ? 2 : 1)),
  );
  assert.equal(source.isReading, true);
  send("abc");
  source.emit("end");
  assert.deepEqual([sink.done, counted.bytes], [["a", "b", "FIN"], 3]);
});

test("a full sink stops the source, and gets the rest in order when it has drained", () => {
  const { source, sink, send } = flowing();
  sink.isFull = true;
  for (const text of ["a", "b", "c"]) send(text);
  source.emit("end");
  assert.deepEqual([sink.done, source.isReading], [["a"], false]);
  sink.emit("drain");
  assert.deepEqual([sink.done, source.isReading], [["a", "b"], false]);
  sink.isFull = false;
  sink.emit("drain");
  assert.deepEqual([sink.done, source.isReading], [["a", "b", "c", "FIN"], true]);
});

test("the source is paused above 256 KiB of waiting bytes, and read again at half of that", async () => {
  const { source, add, send, within } = flowing();
  add(always({ delayMs: 100 }));
  for (const bytes of [128 * 1024, 1, 128 * 1024 - 1]) {
    send(bytes);
    await within(10);
  }
  assert.equal(source.isReading, true);
  send(1);
  assert.equal(source.isReading, false);
  await within(70);
  assert.equal(source.isReading, false);
  await within(10);
  assert.equal(source.isReading, true);
});

test("a chunk is due exactly after its delay, and never overtakes a slower one", async () => {
  const { add, send, within, clock } = flowing();
  const delays = [50, 10, 51];
  add({ openJudge: () => () => ({ delayMs: delays.shift() ?? 0 }) });
  for (const text of ["a", "b", "c"]) send(text);
  assert.equal(clock.pending, 1);
  assert.deepEqual([await within(49), await within(1), await within(1)], [[], ["a", "b"], ["c"]]);
});

test("a change of toxics never delays a waiting chunk further, and their removal frees it", async () => {
  const { add, send, within, sink } = flowing();
  const undo = add(always({ delayMs: 100 }));
  send("a");
  await within(60);
  const undoSecond = add(always({ delayMs: 500 }));
  assert.deepEqual([await within(39), await within(1)], [[], ["a"]]);
  send("b");
  await undo();
  await undoSecond();
  assert.deepEqual(sink.done, ["b"]);
});

test("a toxic sees the size and time of each chunk; the end has no size, and only it closes slowly", async () => {
  const { add, send, source, within } = flowing();
  const seen: LinkChunk[] = [];
  add({ openJudge: () => (piece) => (seen.push(piece) > 0 ? "pass" : "hold"), closeDelayMs: 30 });
  add({ closeDelayMs: 12 }, "toServer");
  add({ closeDelayMs: 1000, ...always("hold") }, "toClient");
  add({});
  await within(5);
  send("abc");
  source.emit("end");
  assert.deepEqual(seen, [
    { direction: "toServer", byteLength: 3, nowMs: 5 },
    { direction: "toServer", byteLength: 0, nowMs: 5 },
  ]);
  assert.deepEqual([await within(0), await within(41), await within(1)], [["abc"], [], ["FIN"]]);
});

test("a reset of the source discards what waits, and passes even a full sink", async () => {
  const held = flowing();
  const undo = held.add(always("hold"));
  held.send(300_000);
  held.source.emit("error", new Error("reset"));
  assert.deepEqual(await held.within(1000), []);
  await undo();
  assert.deepEqual([held.sink.done, held.source.isReading], [["RST"], true]);
  const full = flowing();
  full.sink.isFull = true;
  full.send("a");
  full.send("b");
  full.source.emit("error", new Error("reset"));
  assert.deepEqual(full.sink.done, ["a", "RST"]);
});

test("a verdict to reset ends the connection, and nothing more is forwarded", () => {
  const { add, send, sink, source, counted } = flowing();
  add(always("reset"));
  source.pause();
  send("a");
  assert.deepEqual([sink.done, counted.resets, source.isReading], [[], 1, false]);
});

test("a closed sink gets nothing more, and leaves no timer behind", async () => {
  const { add, send, sink, clock, within } = flowing();
  const undo = add(always({ delayMs: 100 }));
  send("a");
  sink.emit("close");
  assert.equal(clock.pending, 0);
  await undo();
  send("b");
  assert.deepEqual(await within(1000), []);
});

test("bytes are changed by each toxic of their direction, in order", () => {
  const { add, send, sink } = flowing();
  const append = (text: string): Toxic => ({ changeBytes: (bytes) => Buffer.from(bytes + text) });
  add(append("1"), "toServer");
  add(append("2"), "toClient");
  add(append("3"));
  send("a");
  assert.deepEqual(sink.done, ["a13"]);
});

test("a message is lost only to a toxic of its direction that reads content; each toxic opens one judge", () => {
  const toxics = new LinkToxics();
  const connectionToxics = new ConnectionToxics(toxics, createSeededRandom(1));
  const seen: LinkChunk[] = [];
  let opened = 0;
  const openJudge = () => {
    opened += 1;
    return (piece: LinkChunk) => (seen.push(piece) === 1 ? "lose" : "pass");
  };
  toxics.add({ toxic: always("lose"), direction: "both" });
  toxics.add({ toxic: { readsContent: true, openJudge }, direction: "toClient" });
  const content = { kind: "watchEvents" } as const;
  const ways = ["toServer", "toClient", "toClient"] as const;
  assert.deepEqual(
    ways.map((way) => connectionToxics.shouldDrop(way, content, 7)),
    [false, true, false],
  );
  assert.deepEqual(
    [opened, seen[0]],
    [1, { direction: "toClient", byteLength: 0, nowMs: 7, content }],
  );
});

test("a listener is called when a toxic is added and when it is first removed, until it stops", async () => {
  const toxics = new LinkToxics();
  let calls = 0;
  const stop = toxics.onChange(() => calls++);
  const undo = toxics.add({ toxic: {}, direction: "both" });
  await undo();
  await undo();
  stop();
  toxics.add({ toxic: {}, direction: "both" });
  assert.equal(calls, 2);
});

test("a registry refuses an unknown link with the known ones, and messages of a link that is not read", () => {
  const registry = new LinkRegistry();
  const linkFrom = (from: string, readsGrpc: boolean) =>
    new Link({
      name: { from, to: "etcd" },
      readsGrpc,
      clock: createVirtualClock(),
      random: createSeededRandom(1),
    });
  const add = (from: string) => () =>
    registry.addToxic({
      link: { from, to: "etcd" },
      direction: "both",
      toxic: { readsContent: true },
    });
  assert.throws(add("a"), { message: "unknown link a:etcd; there are no links" });
  const [plain, secret] = [linkFrom("a", true), linkFrom("b", false)];
  for (const link of [plain, secret, linkFrom("c", true)]) registry.add(link);
  assert.throws(add("d"), { message: "unknown link d:etcd; there are a:etcd, b:etcd, c:etcd" });
  const unread = { message: /^single messages of b:etcd cannot be dropped/ };
  assert.throws(add("*"), unread);
  assert.throws(
    () => secret.addToxic({ toxic: { readsContent: true }, direction: "both" }),
    unread,
  );
  registry.remove(plain);
  registry.remove(plain);
  assert.deepEqual([registry.names, registry.traffic], [["b:etcd", "c:etcd"], 0]);
});
