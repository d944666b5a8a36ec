import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { parseTimeline, type Timeline, type TimelineEvent } from "@leaderlab/cluster-core";
import { posixOnly } from "@leaderlab/files/testing";
import { checkTimelineFile, recordTimeline } from "./record-timeline.ts";

const folder = mkdtempSync(join(tmpdir(), "record-timeline-"));
after(() => rmSync(folder, { recursive: true }));
const skip = !existsSync("/dev/full") && "this system has no /dev/full";

const event = (seq: number): TimelineEvent => ({
  ...{ seq, atMs: seq, unixMs: seq },
  ...{ kind: "killed", node: "lnd-1" },
});

/** A timeline with one event, and a function that appends more. */
function timelineOfOne() {
  const listeners: ((event: TimelineEvent) => void)[] = [];
  const timeline = {
    events: [event(1)],
    append: () => assert.fail("it is only read"),
    onEvent: (listener: (event: TimelineEvent) => void) => {
      listeners.push(listener);
      return () => {};
    },
  };
  return { timeline, report: (next: TimelineEvent) => listeners.map((listener) => listener(next)) };
}

/** Records a timeline, and returns the problems that are reported. */
function record(timeline: Pick<Timeline, "events" | "onEvent">, path: string): readonly string[] {
  const problems: string[] = [];
  recordTimeline(timeline, {
    ...{ path, clock: createVirtualClock() },
    onProblem: (problem) => problems.push(problem),
  });
  return problems;
}

test(
  "a file that is removed is reported once, and a new recording in its place stays readable",
  posixOnly,
  () => {
    const path = join(folder, "run.jsonl");
    const [first, second] = [timelineOfOne(), timelineOfOne()];
    const problems = record(first.timeline, path);
    first.report(event(2));
    assert.deepEqual(parseTimeline(readFileSync(path, "utf8"), path).events, [event(1), event(2)]);
    rmSync(path);
    const others = record(second.timeline, path);
    for (const seq of [3, 4]) first.report(event(seq));
    second.report(event(2));
    assert.deepEqual(parseTimeline(readFileSync(path, "utf8"), path).events, [event(1), event(2)]);
    assert.deepEqual(problems, [
      `the timeline is no longer recorded in ${path}: it was replaced by another file`,
    ]);
    assert.deepEqual(others, []);
  },
);

test("a full disk is reported once", { skip }, () => {
  const { timeline, report } = timelineOfOne();
  const problems = record(timeline, "/dev/full");
  for (const seq of [2, 3]) report(event(seq));
  assert.equal(problems.length, 1);
  assert.match(problems[0] ?? "", /no longer recorded in \/dev\/full: ENOSPC/);
});

test("an old timeline stays until there is a new one", posixOnly, () => {
  const path = join(folder, "old.jsonl");
  writeFileSync(path, "old");
  const place = join(path, "new.jsonl");
  assert.match(
    checkTimelineFile(place) ?? "",
    /^--timeline: .*new\.jsonl could not be written: ENOTDIR/,
  );
  assert.equal(checkTimelineFile(path), undefined);
  assert.equal(readFileSync(path, "utf8"), "old");
});
