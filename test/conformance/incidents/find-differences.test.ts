import assert from "node:assert/strict";
import { test } from "node:test";
import { findDifferences } from "./find-differences.ts";
import { type RecordedEvent, readRecordings } from "./recordings.ts";

const recordings = readRecordings();

test("two runs of real lnd agree with each other, except where a call races with etcd's return", () => {
  const differing = [...recordings]
    .filter(([, [first = [], second = []]]) => findDifferences(first, second).length > 0)
    .map(([name]) => name);
  assert.deepEqual(differing, ["stop-etcd-down"]);
});

test("a late milestone, another exit code, a failed call and another final state are differences", () => {
  const [real = []] = recordings.get("stop-slow-etcd") ?? [];
  const compare = (isChanged: (event: RecordedEvent) => boolean, change: Partial<RecordedEvent>) =>
    findDifferences(
      real,
      real.map((event) => (isChanged(event) ? { ...event, ...change } : event)),
    ).join("; ");
  const serves = ({ state }: RecordedEvent) => state === "SERVER_ACTIVE";
  assert.equal(compare(serves, { t: 48 }), "");
  assert.equal(compare(serves, { t: 48.5 }), "lnd-2 serving at 48.5 s, real 41 s");
  assert.match(
    compare(({ kind }) => kind === "exited", { code: 1 }),
    /^lnd-1: \["exit 1"\]/,
  );
  assert.match(
    compare(({ method }) => method === "GetInfo", { result: "refused" }),
    /^lnd-1 GetInfo/,
  );
  assert.match(
    compare(({ kind }) => kind === "end", { states: {} }),
    /^final states/,
  );
});
