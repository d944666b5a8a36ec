import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock, createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { toBytes } from "@leaderlab/election-core";
import { createEtcd, EtcdError } from "@leaderlab/etcd-core";
import type { MemberProcess } from "@leaderlab/etcd-member";
import { createTimeline } from "../../timeline/timeline.ts";
import type { ManagedMember } from "../cluster-runtime.ts";
import { CommittedStore } from "../members/committed-store.ts";
import { PeerConnections } from "../members/peer-connections.ts";
import { recordMembers } from "../members/record-members.ts";
import { requirePeerLink } from "../members/require-peer-link.ts";
import {
  type EtcdBackend,
  EtcdClientConnection,
  executeRequest,
} from "./etcd-client-connection.ts";
import type { EtcdReply, EtcdRequest, StoreRequest } from "./etcd-messages.ts";
import { LeaderMonitor } from "./leader-monitor.ts";
import type { ConnectionEnd } from "./memory-connection.ts";
import { MemoryEtcd } from "./memory-etcd.ts";
import { MemoryEtcdClient } from "./memory-etcd-client.ts";
import { MemoryLogins } from "./memory-logins.ts";
import { MemoryNetwork } from "./memory-network.ts";
import { VirtualTime } from "./virtual-time.ts";

const range = { key: toBytes("k") };
const watch = (call: number, more = {}): EtcdRequest => ({
  call,
  method: "Watch",
  request: { range, startRevision: 0, ...more },
});
const renewal = (call: number): EtcdRequest => ({
  call,
  method: "LeaseKeepAlive",
  request: { lease: 1n },
});

/** etcd's side of a connection whose client the test plays. */
function served(isMember: boolean, overrides: Partial<EtcdBackend> = {}) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const core = createEtcd();
  const state = { hasLeader: true, isClosed: false, isForgotten: false };
  const replies: string[] = [];
  const end: ConnectionEnd = {
    peer: "client",
    isClosed: false,
    trySendSync: () => undefined,
    onMessage: () => {},
    onSyncRequest: () => undefined,
    onClose: () => {},
    close: () => Object.assign(state, { isClosed: true }),
    send(message, content) {
      const reply = message as EtcdReply;
      const what = "refused" in reply ? reply.refused.text : Object.keys(reply)[1];
      replies.push(`${reply.call} ${what}${content ? ` as ${content.kind}` : ""}`);
    },
  };
  const etcd: EtcdBackend = {
    clock: createHostClock(clock),
    core,
    logins: new MemoryLogins(clock, createSeededRandom(1)),
    canRenewSync: !isMember,
    monitor: isMember ? new LeaderMonitor(clock, () => state.hasLeader) : undefined,
    getFaultEffect: () => ({ delayMs: 0, rejection: undefined }),
    apply: (work) => work(core),
    execute: (request) => executeRequest(core, request as StoreRequest),
    renew: () => 5,
    removeClient: () => Object.assign(state, { isForgotten: true }),
    ...overrides,
  };
  new EtcdClientConnection(etcd, end);
  const repliesTo = async (requests: readonly EtcdRequest[], waitMs = 0) => {
    for (const request of requests) end.onMessage(request);
    await clock.advance(waitMs);
    return replies.splice(0);
  };
  return { core, state, end, repliesTo };
}

test("only a watch's events are marked as such, and it ends with its cancellation or its connection", async () => {
  const { core, state, end, repliesTo } = served(false);
  assert.deepEqual(await repliesTo([watch(1), watch(2), { call: 1, method: "cancel" }]), [
    "1 watched",
    "2 watched",
  ]);
  core.put({ key: "k", value: "v" });
  assert.deepEqual(await repliesTo([]), ["2 watched as watchEvents"]);
  end.onClose();
  assert.deepEqual([core.watchers().length, state.isClosed, state.isForgotten], [0, true, true]);
});

test("a watch of an empty range is refused with etcd's reason", async () => {
  const { repliesTo } = served(false);
  assert.deepEqual(await repliesTo([watch(1, { range: { ...range, rangeEnd: toBytes("a") } })]), [
    "1 mvcc: watcher range is empty",
  ]);
});

test("without a leader, keep-alives and the watches that require one end once, and new ones are refused", async () => {
  const { core, state, repliesTo } = served(true);
  const led = { requireLeader: true };
  await repliesTo([watch(1), watch(2, led), renewal(3), renewal(3), watch(4, led)]);
  await repliesTo([{ call: 4, method: "cancel" }]);
  state.hasLeader = false;
  const refused = (...calls: number[]) => calls.map((call) => `${call} etcdserver: no leader`);
  assert.deepEqual(await repliesTo([], 9000), refused(2, 3));
  assert.equal(core.watchers().length, 1);
  assert.deepEqual(await repliesTo([watch(5, led), renewal(3)]), refused(5, 3));
  const closed = served(true);
  await closed.repliesTo([renewal(1)]);
  closed.end.onClose();
  closed.state.hasLeader = false;
  assert.deepEqual(await closed.repliesTo([], 9000), []);
});

test("only an undisturbed renewal is answered at once; a later answer or refusal is sent", async () => {
  const refuse = () => {
    throw new EtcdError("noLeader");
  };
  assert.deepEqual(served(false).end.onSyncRequest(renewal(1)), { call: 1, ttlSeconds: 5 });
  assert.equal(served(false).end.onSyncRequest(watch(1)), undefined);
  assert.equal(served(true).end.onSyncRequest(renewal(1)), undefined);
  assert.deepEqual(served(false, { renew: refuse }).end.onSyncRequest(renewal(1)), {
    call: 1,
    refused: { code: "UNAVAILABLE", text: "etcdserver: no leader" },
  });
  const later = served(false, { renew: async () => 5, execute: async () => refuse() });
  assert.equal(later.end.onSyncRequest(renewal(1)), undefined);
  assert.deepEqual(
    await later.repliesTo([renewal(1), { call: 2, method: "Range", request: range }]),
    ["1 ttlSeconds as keepAlive", "2 etcdserver: no leader"],
  );
});

function connected() {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const network = new MemoryNetwork({ clock, seed: 1 });
  const place = { clock, network, address: "etcd:1", random: createSeededRandom(1) };
  const etcd = new MemoryEtcd({ ...place, maxTxnOps: 8, wrapCore: (core) => core });
  const host = { name: "app", clock: createHostClock(clock) };
  const client = new MemoryEtcdClient({
    host,
    dial: (outcome) => network.dial(host, "etcd:1", outcome),
  });
  return { clock, etcd, client, time: new VirtualTime(clock) };
}

test("a read has no limit and the present revision unless it names them; bytes are kept as they are", async () => {
  const { etcd, client, time, clock } = connected();
  for (const key of ["b", "a", "\xff"]) etcd.core.put({ key, value: key });
  const keysOf = async (more = {}) => {
    const all = { key: Uint8Array.of(9, 0).subarray(1), rangeEnd: Uint8Array.of(0) };
    const { kvs } = await time.finish(client.get({ ...all, ...more }));
    return kvs.map(({ key }) => Buffer.from(key).toString("latin1")).join("");
  };
  assert.deepEqual(
    [await keysOf(), await keysOf({ limit: 1 }), await keysOf({ revision: 2 })],
    ["ab\xff", "a", "b"],
  );
  assert.equal(
    await keysOf({ maxCreateRevision: 3, sortOrder: "ascend", sortTarget: "create" }),
    "ba",
  );
  assert.equal(clock.pending <= 1, true, "no call leaves its timeout behind");
});

test("a watch ends in etcd when it is aborted or left, and a call when its signal aborts", async () => {
  const { etcd, client, time, clock } = connected();
  const aborting = new AbortController();
  const open = (signal: AbortSignal) => client.watch(range, 0, signal)[Symbol.asyncIterator]();
  const [aborted, left] = [open(aborting.signal), open(new AbortController().signal)];
  await clock.advance(10);
  assert.equal(etcd.core.watchers().length, 2);
  const call = client.get(range, aborting.signal);
  aborting.abort(new Error("enough"));
  for (const ended of [call, aborted.next(), client.get(range, aborting.signal)]) {
    await assert.rejects(ended, { message: "enough" });
  }
  assert.throws(() => open(aborting.signal), { message: "enough" });
  await left.return?.();
  await time.advance(10);
  assert.equal(etcd.core.watchers().length, 0);
});

test("etcd starts and stops only once, and no lease ends while it is down", async () => {
  const { etcd, client, time } = connected();
  const { id } = await time.finish(client.grant(2));
  const { core } = etcd;
  etcd.start();
  assert.equal(etcd.core === core, true);
  for (const _ of [1, 2]) etcd.stop();
  await time.advance(10_000);
  assert.deepEqual([etcd.isRunning, etcd.clock.hasEnded], [false, true]);
  etcd.start();
  assert.notEqual(etcd.core.leaseRemainingMs(id), undefined);
  await time.advance(4000);
  assert.equal(etcd.core.leaseRemainingMs(id), undefined);
});

/** Two members, etcd-1 and etcd-2, 10 ms apart; the first sends messages to the second. */
async function members() {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const network = new MemoryNetwork({ clock, seed: 1, speed: { latencyMs: 10, jitterMs: 0 } });
  const peers = new PeerConnections(network);
  const list = () => [1n, 2n].map((id) => ({ id, name: `etcd-${id}` }));
  const join = (id: bigint) => {
    const process = { id, core: { members: { list } } } as unknown as MemberProcess;
    peers.join(process, createHostClock(clock));
    return process;
  };
  const [first, second] = [join(1n), join(2n)];
  const fates: string[] = [];
  const send = (name: string) =>
    peers.peersOf(1n).send(2n, {
      bytes: 1,
      deliver: ({ id }) => fates.push(`${name} reached ${id}`),
      onLost: () => fates.push(`${name} lost`),
    });
  const cut = (from: string, to: string, direction: "toServer" | "both" = "both") =>
    network.addToxic({ link: { from, to }, direction, toxic: { openJudge: () => () => "hold" } });
  send("early");
  await clock.advance(100);
  assert.deepEqual(fates.splice(0), ["early reached 2"]);
  const since = () => peers.peersOf(1n).connectedSince(2n);
  return { clock, peers, first, second, join, fates, send, cut, since };
}

test("members connect when they join, and close a connection when a message is undelivered for 5 s", async () => {
  const { clock, peers, fates, send, cut, since } = await members();
  assert.deepEqual([since(), peers.peersOf(2n).connectedSince(1n)], [20, 20]);
  const heal = cut("etcd-2", "etcd-1");
  send("held");
  await clock.advance(4999);
  assert.equal(since(), 20);
  await clock.advance(1);
  assert.equal(since(), undefined);
  send("next");
  await clock.advance(0);
  assert.deepEqual(fates, ["held lost"]);
  heal();
  await clock.advance(100);
  assert.deepEqual([fates.at(-1), since()], ["next reached 2", 5120]);
});

test("a one-way cut between members holds what its first member sends, on either connection", async () => {
  const { clock, fates, send, cut } = await members();
  cut("etcd-2", "etcd-1", "toServer");
  send("free");
  await clock.advance(100);
  cut("etcd-1", "etcd-2", "toServer");
  send("held");
  await clock.advance(100);
  assert.deepEqual(fates, ["free reached 2"]);
});

test("messages to a member that has exited are lost, and later ones reach its next process", async () => {
  const { clock, peers, first, second, join, fates, send, since } = await members();
  peers.leave(second);
  await clock.advance(100);
  assert.equal(since(), undefined);
  send("a");
  await clock.advance(100);
  join(2n);
  peers.leave(second);
  send("b");
  await clock.advance(100);
  peers.leave(first);
  send("c");
  await clock.advance(100);
  assert.deepEqual([fates, since()], [["a lost", "b reached 2"], undefined]);
});

test("the committed store applies each index once, and its observer only reads and watches", async () => {
  const clock = createVirtualClock();
  const store = new CommittedStore(clock, 8, (core) => core);
  const observer = store.observe();
  const leaving = new AbortController();
  const changes = observer.watch(range, 0, leaving.signal)[Symbol.asyncIterator]();
  const apply = (index: number, value: string, lease = 0n) =>
    store.apply(index, { work: (core) => core.put({ key: "k", value, lease }) } as Parameters<
      typeof store.apply
    >[1]);
  apply(1, "a");
  apply(1, "again");
  apply(2, "refused", 9n);
  apply(3, "b");
  const { kvs, revision } = await observer.get(range);
  assert.deepEqual([String(kvs[0]?.value), revision], ["b", 3]);
  for (const events of [0, 1, 1]) assert.equal((await changes.next()).value.events.length, events);
  leaving.abort(new Error("enough"));
  await assert.rejects(changes.next(), { message: "enough" });
  await assert.rejects(observer.grant(5), { message: "the observer client is read-only" });
});

test("only what has changed about a member is recorded; a new term without a leader is no change", () => {
  const timeline = createTimeline(createVirtualClock());
  const record = recordMembers(timeline);
  const member = {
    name: "etcd-1",
    endpoint: {},
    isRunning: false,
    isPaused: false,
    leader: null,
    term: 0,
  };
  const changes = [
    [{}, ""],
    [{ isRunning: true }, "memberStarted"],
    [{ term: 1 }, ""],
    [{ leader: "etcd-2" }, "memberFollows"],
    [{ term: 2 }, "memberFollows"],
    [{ isPaused: true }, "memberPaused"],
    [{ isPaused: false, leader: null }, "memberResumed,memberFollows"],
    [{ isRunning: false, isPaused: true }, "memberStopped"],
  ] as const;
  for (const [change, expected] of changes) {
    const count = timeline.events.length;
    record(Object.assign(member, change) as unknown as ManagedMember);
    assert.equal(
      timeline.events
        .slice(count)
        .map(({ kind }) => kind)
        .join(),
      expected,
    );
  }
});

test("a fault between members needs two different ones, and cannot read or change their bytes", () => {
  const two = [{ name: "etcd-1" }, { name: "etcd-2" }];
  const check =
    (from: string, to: string, toxic = {}, known = two) =>
    () =>
      requirePeerLink({ link: { from, to }, direction: "both", toxic }, known);
  for (const from of ["*", "etcd-1"]) assert.doesNotThrow(check(from, "etcd-2"));
  for (const wrong of [
    check("etcd-1", "etcd-1"),
    check("etcd-3", "etcd-1"),
    check("*", "etcd-3"),
  ]) {
    assert.throws(wrong, /the members of etcd are etcd-1, etcd-2$/);
  }
  assert.throws(check("etcd-1", "etcd-2", {}, []), /this etcd has one member/);
  for (const toxic of [{ readsContent: true }, { changeBytes: (bytes: Buffer) => bytes }]) {
    assert.throws(check("etcd-1", "etcd-2", toxic), /only applies to client links/);
  }
});
