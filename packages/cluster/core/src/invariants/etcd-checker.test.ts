import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { longestReconnectMs } from "@leaderlab/election-client";
import { createEtcd, type Etcd, type Outbox, type WatchResponse } from "@leaderlab/etcd-core";
import { createTimeline } from "../timeline/timeline.ts";
import type { EventBody } from "../timeline/timeline-event.ts";
import { checkInvariants } from "./check-invariants.ts";
import { type Contender, ElectionChecker } from "./election-checker.ts";
import { EtcdChecker } from "./etcd-checker.ts";
import { EtcdDecorator } from "./etcd-decorator.ts";
import type { KeyRecord } from "./key-log.ts";

/** A core of which some methods are wrong. */
const faulty = (core: Etcd, wrong: Partial<Etcd>): Etcd =>
  Object.assign(new EtcdDecorator(core), wrong);
const key = { key: "p/1", rangeEnd: "" };

/** A checked etcd in which node `a` has the key p/1, with a lease of 10 s. */
function checked(wrong: (core: Etcd) => Partial<Etcd> = () => ({}), isHeldByLiveNode = false) {
  const reports: string[] = [];
  const checker = new EtcdChecker({
    prefix: "p",
    report: ({ invariant, message }) => reports.push(`${invariant}: ${message}`),
    isHeldByLiveNode: () => isHeldByLiveNode,
  });
  const core = createEtcd();
  const etcd = checker.wrapCore(faulty(core, wrong(core)));
  etcd.leaseGrant(1n, 10);
  etcd.put({ key: "p/1", value: "a", lease: 1n });
  return { checker, core, etcd, reports };
}
const hasty = (core: Etcd) => ({ advance: (nowMs: number) => core.advance(nowMs + 60_000) });
const early = (ms: number) => [
  `leaseKept: the key p/1 of a went ${ms} ms before its lease expired`,
];

test("a lease may seem to end 2 ms early, and no more", () => {
  for (const [atMs, expected] of [
    [9998, []],
    [9997, early(3)],
  ] as const) {
    const { etcd, reports } = checked(hasty);
    etcd.advance(atMs);
    assert.deepEqual(reports, expected);
  }
});

test("an acknowledged renewal promises the full TTL again, and a refused one nothing", () => {
  for (const [ttlSeconds, expected] of [
    [10, early(7500)],
    [1, []],
    [0, early(1500)],
  ] as const) {
    const { etcd, reports } = checked((core) => ({
      leaseKeepAlive: () => ttlSeconds,
      advance: (nowMs) => core.advance(nowMs > 6000 ? 60_000 : nowMs),
    }));
    etcd.advance(6000);
    etcd.leaseKeepAlive(1n);
    etcd.advance(8500);
    assert.deepEqual(reports, expected);
  }
});

test("a held key may go with a revoked lease, but not by a client's deletion", () => {
  const deleted = ["ownKeyOnly: the key p/1 of a was deleted, and its holder did not resign"];
  const success = [{ kind: "deleteRange", request: key }] as const;
  const cases: readonly (readonly [(etcd: Etcd) => unknown, boolean, readonly string[]])[] = [
    [(etcd) => etcd.deleteRange(key), true, deleted],
    [(etcd) => etcd.txn({ compare: [], success, failure: [] }), true, deleted],
    [(etcd) => etcd.deleteRange(key), false, []],
    [(etcd) => etcd.leaseRevoke(1n), true, []],
    [(etcd) => etcd.advance(20_000), true, []],
  ];
  for (const [remove, isHeld, expected] of cases) {
    const { etcd, checker, reports } = checked(undefined, isHeld);
    remove(etcd);
    assert.deepEqual([reports, checker.oldest], [expected, undefined], String(remove));
  }
});

test("keys beside the election's prefix, and keys that never had a lease, are not judged", () => {
  const { etcd, checker, reports } = checked(undefined, true);
  etcd.leaseRevoke(1n);
  etcd.leaseGrant(2n, 10);
  for (const name of ["p", "p.", "p0"]) etcd.put({ key: name, value: "x", lease: 2n });
  etcd.put({ key: "p/free", value: "x" });
  assert.equal(checker.oldest, undefined);
  etcd.deleteRange({ key: "a", rangeEnd: "z" });
  assert.deepEqual(reports, []);
});

test("a first key whose lease is overdue by 5 s is reported once", () => {
  let leftMs = -4999;
  const { etcd, reports } = checked(() => ({ leaseRemainingMs: () => leftMs }));
  assert.equal(reports.length, 0);
  leftMs = -5000;
  for (const nowMs of [1, 2, 3]) etcd.advance(nowMs);
  assert.deepEqual(reports, [
    "leaderKeyHasLease: the key p/1 of a leads the queue although its lease expired 5000 ms ago",
  ]);
});

test("a key that was written again without its lease still belongs to that lease", () => {
  const { etcd, reports } = checked();
  etcd.leaseGrant(2n, 10);
  etcd.put({ key: "p/2", value: "b", lease: 2n });
  etcd.put({ key: "p/1", value: "a" });
  etcd.leaseRevoke(1n);
  assert.deepEqual(reports, [
    "leaderKeyHasLease: the key p/1 of a leads the queue although its lease is gone",
  ]);
});

test("a restart promises the full TTL, and a loaded state only what was left", () => {
  for (const [isRestart, earlyMs] of [
    [true, 9000],
    [false, 5000],
  ] as const) {
    const { etcd, checker, reports } = checked((core) => ({
      advance: (nowMs) => core.advance(nowMs > 4000 ? 60_000 : nowMs),
    }));
    etcd.advance(4000);
    const state = etcd.exportState();
    const core = createEtcd();
    const next = isRestart ? checker.wrapCore(faulty(core, hasty(core))) : etcd;
    next.importState(state);
    next.advance(5000);
    assert.deepEqual(reports, early(earlyMs));
  }
});

test("a restart with an older revision or another history is reported, a state loaded later is not", () => {
  const stateWith = (...values: readonly string[]) => {
    const other = createEtcd();
    for (const value of values) other.put({ key: "k", value });
    return other.exportState();
  };
  const stopped = "acknowledgedWriteKept: etcd stopped at revision 2 and started with revision";
  for (const [state, report] of [
    [stateWith(), `${stopped} 1`],
    [stateWith("x"), `${stopped} 2 and another history`],
  ] as const) {
    const { etcd, checker, reports } = checked();
    etcd.exportState();
    const next = checker.wrapCore(createEtcd());
    next.advance(0);
    next.importState(state);
    next.importState(stateWith("y", "z"));
    assert.deepEqual([reports, checker.oldest], [[report], undefined]);
  }
});

/** A core that sends watchers no events, except the checker's own, whose stream is the first. */
function silent(core: Etcd): Partial<Etcd> {
  let streams = 0;
  const mute = (outbox: Outbox) => ({
    push: (response: WatchResponse) => response.events.length > 0 || outbox.push(response),
  });
  return {
    openWatchStream: (outbox) => core.openWatchStream(streams++ === 0 ? outbox : mute(outbox)),
  };
}
const missed = ["watchComplete: a watcher of p/1 did not receive revision 2"];

/** Lets more time pass than a watcher may wait, while the lease lives. */
function outwait(etcd: Etcd): void {
  etcd.advance(5000);
  etcd.leaseKeepAlive(1n);
  etcd.advance(10_001);
}

test("a watcher that etcd forgets is reported, unless it has ended or does not read", () => {
  type Stream = ReturnType<Etcd["openWatchStream"]>;
  const cases: readonly (readonly [boolean, (stream: Stream) => void, readonly string[]])[] = [
    [true, () => {}, missed],
    [true, (stream) => stream.cancel(0n), []],
    [true, (stream) => stream.close(), []],
    [false, () => {}, []],
    [false, (stream) => stream.resume(), missed],
  ];
  for (const [takesMore, act, expected] of cases) {
    const { etcd, reports } = checked(silent);
    const stream = etcd.openWatchStream({ push: () => takesMore });
    stream.create({ ...key, startRevision: 2 });
    act(stream);
    outwait(etcd);
    assert.deepEqual(reports, expected, `${takesMore}, ${act}`);
  }
});

test("after a restart, watchers are checked against earlier changes, and those of the old process are gone", () => {
  const { etcd, checker, reports } = checked(silent);
  etcd
    .openWatchStream({ push: () => true })
    .create({ key: "p/", rangeEnd: "p0", startRevision: 2 });
  const state = etcd.exportState();
  const core = createEtcd();
  const next = checker.wrapCore(faulty(core, silent(core)));
  next.importState(state);
  next.openWatchStream({ push: () => true }).create({ ...key, startRevision: 2 });
  outwait(next);
  assert.deepEqual(reports, missed);
});

test("a checked stream forwards progress requests, cancellations and its end to etcd", () => {
  const { etcd, core } = checked();
  const responses: WatchResponse[] = [];
  const before = core.watchers().length;
  const stream = etcd.openWatchStream({ push: (response) => responses.push(response) > 0 });
  stream.create(key);
  stream.create(key);
  stream.requestProgress();
  stream.cancel(0n);
  assert.deepEqual(
    responses.map(({ watchId, canceled = false }) => `${watchId} ${canceled}`),
    ["0 false", "1 false", "-1 false", "0 true"],
  );
  stream.close();
  assert.equal(core.watchers().length, before);
});

const waiting: Contender = {
  name: "a",
  status: "running",
  isElected: false,
  isPaused: false,
  leaseId: 1n,
  keyRevision: 2,
};
const first: KeyRecord = { key: "p/1", value: "a", lease: 1n, createRevision: 2 };

function election(node: Partial<Contender> = {}) {
  const timeline = createTimeline(createVirtualClock());
  const now: { node: Contender; oldest?: KeyRecord } = {
    node: { ...waiting, ...node },
    oldest: first,
  };
  const reports: string[] = [];
  const checker = new ElectionChecker({
    timeline,
    nodes: () => [now.node],
    oldest: () => now.oldest,
    report: ({ message }) => reports.push(message),
  });
  /** What is newly reported when etcd's time reaches these moments. */
  const look = (...moments: readonly number[]) => {
    for (const nowMs of moments) checker.check(nowMs);
    return reports.splice(0);
  };
  return { timeline, now, look };
}
const late = (seconds: number) => [`a is first in the queue for ${seconds} s and not elected`];

test("the first in the queue has 60 s to be elected, is checked once a second, and is reported once", () => {
  const { look } = election();
  assert.deepEqual(look(0, 59_000, 59_999), []);
  assert.deepEqual(look(60_000), late(60));
  assert.deepEqual(look(200_000), []);
  assert.deepEqual(election().look(0, 59_001, 60_000), []);
  assert.deepEqual(election().look(0, 1_000_000), late(1000));
});

test("no election is expected of a node that is frozen, not running, elected or without that key", () => {
  const excused = [{ isPaused: true }, { status: "killed" }, { isElected: true }, { leaseId: 2n }];
  for (const node of [...excused, { leaseId: undefined }]) {
    assert.deepEqual(election(node).look(0, 60_000, 120_000), []);
  }
  const { now, look } = election({ isElected: true });
  look(0);
  now.node = waiting;
  assert.deepEqual(look(1000, 120_000), [], "a key whose holder was elected is settled");
  now.oldest = { ...first, key: "p/next" };
  assert.deepEqual(look(121_000, 181_000), late(60));
});

test("the wait begins again after a disruption, and lasts until a client can have reconnected to etcd", () => {
  const paused = election();
  paused.look(0);
  paused.timeline.append({ kind: "resumed", node: "b" });
  assert.deepEqual([paused.look(30_000, 89_000), paused.look(90_000)], [[], late(60)]);
  const returns: readonly EventBody[] = [
    { kind: "etcdStarted", endpoint: "e" },
    { kind: "memberStarted", member: "etcd-1", endpoint: "e" },
  ];
  for (const event of returns) {
    const { timeline, look } = election();
    timeline.append(event);
    assert.deepEqual(look(0, longestReconnectMs), []);
    assert.deepEqual(look(longestReconnectMs + 1000), late(longestReconnectMs / 1000 + 1));
  }
});

test("an election is out of order only while an older key exists", () => {
  const reportsOf = (keyRevision: number, node = "a") => {
    const { timeline, look } = election({ keyRevision });
    timeline.append({ kind: "elected", node, lease: "1" });
    return look();
  };
  assert.deepEqual([reportsOf(0), reportsOf(1), reportsOf(2), reportsOf(3, "b")].flat(), []);
  assert.deepEqual(reportsOf(3), [
    "a was elected with a key created at revision 3, while p/1 of a, created at 2, is in the election",
  ]);
});

test("only the key of a running node that is not resigning is protected, and 100 violations are the limit", () => {
  const violationsOf = (node: Partial<Contender> & { isResigning?: boolean }, times = 1) => {
    const timeline = createTimeline(createVirtualClock());
    const nodes = () => [{ ...waiting, isResigning: false, ...node }];
    const etcd = checkInvariants({ timeline, prefix: "p", nodes })(createEtcd());
    etcd.leaseGrant(1n, 10);
    for (let count = 0; count < times; count++) {
      etcd.put({ key: "p/1", value: "a", lease: 1n });
      etcd.deleteRange(key);
    }
    return timeline.events.length;
  };
  const free = [{ isResigning: true }, { status: "stopping" }, { leaseId: 2n }];
  assert.deepEqual(
    free.map((node) => violationsOf(node)),
    [0, 0, 0],
  );
  assert.equal(violationsOf({}, 101), 100);
});

test("a decorated core forwards every method with its arguments, and every property", () => {
  const members = Object.getOwnPropertyDescriptors(EtcdDecorator.prototype);
  for (const [name, { get, value }] of Object.entries(members)) {
    if (name === "constructor") continue;
    const received: unknown[][] = [];
    const member = (...given: unknown[]) => received.push(given);
    const decorated = new EtcdDecorator({ [name]: member } as unknown as Etcd);
    if (get !== undefined) assert.equal(get.call(decorated), member, name);
    else {
      const method = value as (...given: unknown[]) => unknown;
      const given = ["first", "second"].slice(0, method.length);
      method.apply(decorated, given);
      assert.deepEqual(received, [given], name);
    }
  }
});
