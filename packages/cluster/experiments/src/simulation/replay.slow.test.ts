import assert from "node:assert/strict";
import { test } from "node:test";
import { readTimeline, writeTimeline } from "@leaderlab/cluster-core";
import { parseTimeline, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { recordedRun, replay } from "./replay.ts";
import { simulate } from "./simulate.ts";

const file = "run.jsonl";
const options = { nodes: 1, ttlSeconds: 30, durationMs: 20_000 };

async function recordEvents(): Promise<readonly TimelineEvent[]> {
  const events: TimelineEvent[] = [];
  await simulate({ seed: 1, ...options }, [], { onEvent: (event) => events.push(event) });
  return events;
}

const events = await recordEvents();
const toText = (list: readonly TimelineEvent[]) =>
  writeTimeline(list, { seed: 1, options, schedule: [] });
const replayText = (text: string) => replay(readTimeline(text.split("\n"), file), file);

test("a replay of an unchanged timeline finds no difference", async () => {
  const result = await replayText(toText(events));
  assert.equal(result.difference, undefined);
  assert.equal(result.recordedEvents, events.length);
  assert.equal(result.isSameRevision, true);
});

test("a replay finds the first event that differs, and still counts all of them", async () => {
  const moved = events.map((event) => (event.seq >= 3 ? { ...event, atMs: -1 } : event));
  const result = await replayText(toText(moved));
  assert.deepEqual(result.difference, {
    seq: 3,
    recorded: JSON.stringify(moved[2]),
    replayed: JSON.stringify(events[2]),
  });
  assert.equal(result.recordedEvents, events.length);
});

test("a replay finds an event that the timeline lacks", async () => {
  const { difference } = await replayText(toText(events.slice(0, -1)));
  assert.deepEqual(difference, {
    seq: events.length,
    recorded: undefined,
    replayed: JSON.stringify(events.at(-1)),
  });
});

test("a replay finds an event that only the timeline has", async () => {
  const [first = assert.fail("nothing was recorded")] = events;
  const extra = { ...first, seq: events.length + 1 };
  const { difference } = await replayText(toText([...events, extra]));
  assert.deepEqual(difference, {
    seq: extra.seq,
    recorded: JSON.stringify(extra),
    replayed: undefined,
  });
});

test("a timeline without a revision is from another revision", async () => {
  const result = await replayText(toText(events).replace(/,"revision":\d+/, ""));
  assert.equal(result.isSameRevision, false);
});

test("a replay names a line that is not an event", async () => {
  await assert.rejects(
    replayText(`${toText(events.slice(0, 2))}[]`),
    /run.jsonl:4:1: expected a JSON object/,
  );
});

const readHeader = (header: object) =>
  recordedRun(parseTimeline(writeTimeline([], header), file), file);
const smallest = { nodes: 1, ttlSeconds: 1, durationMs: 0, etcdMembers: 1 };
const largest = { ...smallest, nodes: 10_000, etcdMembers: 7 };

for (const [size, limits] of Object.entries({ smallest, largest })) {
  test(`a header may have the ${size} options`, () => {
    assert.deepEqual(readHeader({ seed: 0, schedule: [], options: limits }), {
      options: { seed: 0, ...limits },
      schedule: [],
    });
  });
}

const optionsOutOfRange = [
  ["nodes", 0],
  ["nodes", 10_001],
  ["ttlSeconds", 0],
  ["etcdMembers", 8],
] as const;

for (const [name, value] of optionsOutOfRange) {
  test(`a header whose ${name} is ${value} is refused`, () => {
    const header = { seed: 0, schedule: [], options: { ...smallest, [name]: value } };
    assert.throws(() => readHeader(header), new RegExp(`run.jsonl:1:1: options.${name}: `));
  });
}

const invalidHeaders = [
  ["no schedule", { seed: 1 }, /was not recorded by sim/],
  ["no seed", { schedule: [] }, /was not recorded by sim/],
  ["an empty fault", { seed: 1, options: smallest, schedule: [{}] }, /run.jsonl:1:1: schedule.0: /],
  ["a fractional seed", { seed: 1.5 }, /"seed" is not a whole number/],
  ["a number as its schedule", { schedule: 1 }, /"schedule" is not a list/],
  ["text as its revision", { revision: "1" }, /"revision" is not a whole number/],
] as const;

for (const [mistake, header, message] of invalidHeaders) {
  test(`a header with ${mistake} is refused`, () => {
    assert.throws(() => readHeader(header), message);
  });
}
