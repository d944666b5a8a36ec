import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createTimeline } from "./timeline.ts";
import { parseTimeline, readTimeline, TimelineFileError, writeTimeline } from "./timeline-file.ts";

function written(): string {
  const timeline = createTimeline(createVirtualClock());
  timeline.append({ kind: "killed", node: "a" });
  timeline.append({ kind: "leaseExpired", node: "a", lease: "1" });
  return writeTimeline(timeline.events, { seed: 7, options: { nodes: 3 }, schedule: [] });
}

test("a timeline that was written is read back as it was", () => {
  const text = written();
  const { header, events } = parseTimeline(text, "run.jsonl");
  assert.deepEqual([header.seed, header.options, events.length], [7, { nodes: 3 }, 2]);
  assert.equal(events[1]?.cause, 1);
  assert.equal(writeTimeline(events, { seed: 7, options: { nodes: 3 }, schedule: [] }), text);
});

test("what is wrong with a timeline file is reported with its position", () => {
  const [header = "", first = "", second = ""] = written().split("\n");
  const wrong: readonly (readonly [string, RegExp])[] = [
    ["", /^run\.jsonl:1:1: /],
    ["{}", /^run\.jsonl:1:1: expected a header/],
    [header.replace('"version":1', '"version":2'), /:1:1: version 2 of the format is not known/],
    [`${header}\n{"seq":1,}`, /^run\.jsonl:2:10: /],
    [`${header}\n${second}\n${first}`, /^run\.jsonl:3:1: event 1 follows event 2/],
    [`${header}\n[]`, /^run\.jsonl:2:1: expected a JSON object/],
    [`${header}\n{"kind":"killed","seq":1,"atMs":0}`, /:2:1: an event needs a number "unixMs"/],
  ];
  for (const [text, message] of wrong) {
    assert.throws(
      () => parseTimeline(text, "run.jsonl"),
      (error) => error instanceof TimelineFileError && message.test(error.message),
    );
  }
});

test("a file that was saved by an editor is read: with a byte order mark, CRLF and empty lines", () => {
  const saved = `\ufeff${written().replaceAll("\n", "\r\n")}\r\n`;
  assert.deepEqual(parseTimeline(saved, "run.jsonl"), parseTimeline(written(), "run.jsonl"));
});

test("a timeline is read no further than it is asked for", () => {
  const [header = "", first = ""] = written().split("\n");
  function* lines() {
    yield header;
    yield first;
    assert.fail("read on");
  }
  const { events } = readTimeline(lines(), "run.jsonl");
  assert.equal(events[Symbol.iterator]().next().value?.seq, 1);
});

test("a file without any text is reported as empty, and a blank first line as a missing header", () => {
  for (const text of ["", "\n", " \t\r\n\n ", "\ufeff", "\ufeff\r\n"])
    assert.throws(() => parseTimeline(text, "run.jsonl"), /: run\.jsonl:1:1: the file is empty\. /);
  assert.throws(() => readTimeline([], "run.jsonl"), /the file is empty/);
  assert.throws(() => parseTimeline(`\n${written()}`, "run.jsonl"), /:1:1: expected a header/);
});

test("a last line that is cut off costs only its own event", () => {
  for (const ending of ["", "\n"]) {
    const text = written().slice(0, -9) + ending;
    const { header, events } = parseTimeline(text, "run.jsonl");
    assert.deepEqual([events.length, header.omitted], [1, ["line 3, which is cut off"]]);
    assert.throws(() => [...readTimeline(text.split("\n"), "f").events], /f:3:1: .* is cut off/);
    assert.throws(() => parseTimeline(`${text}\n{}`, "run.jsonl"), /run\.jsonl:3:/);
  }
});
