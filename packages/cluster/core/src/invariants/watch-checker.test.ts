import assert from "node:assert/strict";
import { test } from "node:test";
import type { KeyValue, WatchCreateRequest, WatchResponse } from "@leaderlab/etcd-core";
import { KeyLog } from "./key-log.ts";
import { WatchChecker } from "./watch-checker.ts";

const record = (key: string, modRevision: number, more: Partial<KeyValue> = {}): KeyValue => ({
  key,
  value: "v",
  lease: 1n,
  version: 1,
  createRevision: modRevision,
  modRevision,
  ...more,
});
const revisionsSince = (log: KeyLog, from: number) => log.since(from)?.map((one) => one.revision);

test("the oldest key is the one created first that has a lease; a key that is created again queues last", () => {
  const log = new KeyLog();
  const oldest = () => log.oldest?.key;
  assert.equal(oldest(), undefined);
  log.reset([record("c", 4), record("free", 2, { lease: 0n }), record("b", 3)], 4);
  assert.equal(oldest(), "b");
  log.append({ type: "put", kv: record("b", 5, { createRevision: 3 }), atMs: 0 });
  assert.equal(oldest(), "b");
  log.append({ type: "put", kv: record("b", 6), atMs: 0 });
  assert.equal(oldest(), "c");
  log.append({ type: "delete", kv: record("c", 7), atMs: 0 });
  assert.equal(oldest(), "b");
  log.resume([record("d", 8)]);
  assert.deepEqual([oldest(), log.get("b")], ["d", undefined]);
});

test("changes are known from the revision after a reset, and survive a resumption", () => {
  const log = new KeyLog();
  assert.deepEqual(log.since(0), []);
  log.append({ type: "put", kv: record("old", 2), atMs: 0 });
  log.reset([], 10);
  for (const at of [11, 13, 13, 14]) log.append({ type: "put", kv: record("a", at), atMs: 0 });
  log.resume([]);
  assert.deepEqual(
    [10, 11, 12, 13, 14, 15].map((from) => revisionsSince(log, from)),
    [undefined, [11, 13, 13, 14], [13, 13, 14], [13, 13, 14], [14], []],
  );
});

test("beyond 8,000 changes the older half is dropped, and a revision that may be incomplete is unknown", () => {
  const log = new KeyLog();
  for (let at = 1; at <= 8000; at++) log.append({ type: "put", kv: record("a", at), atMs: 0 });
  assert.equal(log.since(1)?.length, 8000);
  log.append({ type: "put", kv: record("a", 8001), atMs: 0 });
  assert.deepEqual([log.since(4002), log.since(4003)?.length], [undefined, 3999]);
});

/** One stream of an etcd at revision 5, on which the test plays the server. */
function watched() {
  const log = new KeyLog();
  log.reset([], 5);
  const reports: string[] = [];
  const checker = new WatchChecker(log, (message) => reports.push(message));
  const stream = checker.open("p/");
  let revision = 5;
  const respond = (response: Partial<WatchResponse>, takesMore = true) =>
    stream.onResponse({ revision, watchId: 0n, events: [], ...response }, takesMore);
  return {
    checker,
    stream,
    respond,
    watch(request: Partial<WatchCreateRequest> = {}, response: Partial<WatchResponse> = {}) {
      stream.onCreate({ key: "p/a", rangeEnd: "", ...request }, revision);
      respond({ created: true, ...response });
    },
    change(key = "p/a", atMs = 0) {
      revision += 1;
      log.append({ type: "put", kv: record(key, revision), atMs });
    },
    deliver: (revisions: readonly number[], type: "put" | "delete" = "put") =>
      respond({ events: revisions.map((at) => ({ type, kv: record("p/a", at) })) }),
    /** What is newly reported at this time. */
    reportsAt(nowMs: number) {
      checker.verify(nowMs);
      return reports.splice(0);
    },
  };
}
type Watched = ReturnType<typeof watched>;
const missed = (revision: number, key = "p/a") => [
  `a watcher of ${key} did not receive revision ${revision}`,
];

test("a change that a watcher has not received after 10 s is reported once", () => {
  const { watch, change, reportsAt } = watched();
  watch();
  change("p/a", 500);
  assert.deepEqual(reportsAt(10_500), []);
  assert.deepEqual(reportsAt(10_501), missed(6));
  assert.deepEqual(reportsAt(20_000), []);
});

test("events may be sent before the change itself is known, within one turn of etcd", () => {
  const { watch, change, deliver, reportsAt } = watched();
  watch();
  deliver([6, 7]);
  change();
  change();
  assert.deepEqual([reportsAt(0), reportsAt(60_000)], [[], []]);
});

test("an event that is skipped, repeated or of another type is reported once", () => {
  const cases = [
    [[7, 6], "put", "7, but revision 6"],
    [[6, 7, 7], "put", "7, but nothing"],
    [[6], "delete", "6, but revision 6"],
  ] as const;
  for (const [revisions, type, words] of cases) {
    const { watch, change, deliver, reportsAt } = watched();
    watch();
    change();
    change();
    deliver(revisions, type);
    assert.deepEqual(reportsAt(0), [`a watcher of p/a received revision ${words} was expected`]);
    assert.deepEqual(reportsAt(60_000), []);
  }
});

test("a watcher must receive the keys from its key up to, but not including, the end of its range", () => {
  const cases = [
    ["", ["p/b"]],
    ["p/d", ["p/b", "p/c"]],
    ["\0", ["p/b", "p/c", "p/d"]],
  ] as const;
  for (const [rangeEnd, owed] of cases) {
    const isOwed = (key: string) => {
      const { watch, change, reportsAt } = watched();
      watch({ key: "p/b", rangeEnd });
      change(key);
      return reportsAt(60_000).length > 0;
    };
    assert.deepEqual(["p/a", "p/b", "p/c", "p/d"].filter(isOwed), owed);
  }
});

test("a watcher must receive the changes from its start revision, past or future", () => {
  const cases = [
    [undefined, 9],
    [6, 6],
    [7, 8],
    [8, 8],
    [9, 9],
    [10, 10],
  ] as const;
  for (const [startRevision, first] of cases) {
    const { watch, change, reportsAt } = watched();
    for (const key of ["p/a", "p/other", "p/a"]) change(key);
    watch(startRevision === undefined ? {} : { startRevision });
    change();
    change();
    assert.deepEqual(new Set(reportsAt(60_000)), new Set(missed(first)), `from ${startRevision}`);
  }
  const { watch, change, reportsAt } = watched();
  change();
  watch({ startRevision: 6 });
  assert.deepEqual(reportsAt(60_000), missed(6));
});

test("watchers with filters, of other keys, from before the check, and refused ones are not checked", () => {
  const cases: readonly Parameters<Watched["watch"]>[] = [
    [{ withoutPuts: true }],
    [{ withoutDeletes: true }],
    [{ key: "a", rangeEnd: "z" }],
    [{ startRevision: 5 }],
    [{}, { canceled: true }],
    [{}, { created: false }],
  ];
  for (const request of cases) {
    const { watch, change, deliver, reportsAt } = watched();
    watch(...request);
    change();
    deliver([99]);
    assert.deepEqual(reportsAt(60_000), [], JSON.stringify(request));
  }
});

test("a watcher that has ended must receive nothing, however it ended", () => {
  const endings: readonly ((one: Watched) => void)[] = [
    ({ stream }) => stream.onCancel(0n),
    ({ stream }) => stream.close(),
    ({ respond }) => respond({ canceled: true }),
    ({ checker }) => checker.clear(),
  ];
  for (const end of endings) {
    const one = watched();
    one.watch();
    one.change();
    end(one);
    one.change();
    assert.deepEqual(one.reportsAt(60_000), [], String(end));
  }
});

test("a consumer that accepts no messages is excused until it resumes", () => {
  const { watch, change, respond, stream, reportsAt } = watched();
  watch();
  respond({}, false);
  change();
  assert.deepEqual(reportsAt(60_000), []);
  stream.onResume();
  assert.deepEqual(reportsAt(60_000), missed(6));
});
