import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import type { Envelope, MemberProcess, RequestContext } from "../protocol/member-process.ts";
import { resolveTimeouts } from "../protocol/timing.ts";
import { LeaderForwarder } from "./leader-forwarder.ts";
import { LeaderTracker } from "./leader-tracker.ts";

function setUp(leader: bigint | undefined) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const sent: { to: bigint; envelope: Envelope }[] = [];
  const peers = { send: (to: bigint, envelope: Envelope) => sent.push({ to, envelope }) };
  const self = { id: 1n, hasEnded: false, isLeader: false, leader, peers };
  const peer = { id: 2n, hasEnded: false, peers };
  const forwarder = new LeaderForwarder(self as unknown as MemberProcess, clock, resolveTimeouts());
  const outcome = { text: "pending" };
  const forward = (
    request: (leader: MemberProcess) => Promise<unknown>,
    context?: RequestContext,
  ) =>
    void forwarder.forward(request, context).then(
      (value) => (outcome.text = `${value} at ${clock.now()}`),
      (error: EtcdError) => (outcome.text = `${error.reason} at ${clock.now()}`),
    );
  const deliverLast = async () => {
    sent.at(-1)?.envelope.deliver(peer as unknown as MemberProcess);
    await clock.advance(0);
  };
  return { clock, sent, self, peer, outcome, forward, deliverLast };
}

const getId = async ({ id }: MemberProcess) => id;

test("a request and its response each cross the network once", async () => {
  const { clock, sent, outcome, forward, deliverLast } = setUp(2n);
  forward(getId);
  await deliverLast();
  assert.equal(outcome.text, "pending");
  await deliverLast();
  assert.deepEqual([outcome.text, clock.pending], ["2 at 0", 0]);
  assert.deepEqual(
    sent.map(({ to, envelope }) => [to, envelope.bytes, envelope.isPatient]),
    [
      [2n, 200, true],
      [1n, 200, true],
    ],
  );
});

test("the leader's own error is final", async () => {
  const { clock, outcome, forward, deliverLast } = setUp(2n);
  forward(() => Promise.reject(new EtcdError("notLearner")));
  await deliverLast();
  await deliverLast();
  assert.deepEqual([outcome.text, clock.pending], ["notLearner at 0", 0]);
});

test("a request is retried after 50 ms if it is lost or the leader exits", async () => {
  const { clock, sent, self, peer, outcome, forward, deliverLast } = setUp(2n);
  forward(getId);
  sent[0]?.envelope.onLost?.();
  await clock.advance(50);
  peer.hasEnded = true;
  await deliverLast();
  self.leader = 1n;
  await clock.advance(1000);
  assert.deepEqual([outcome.text, sent.length], ["1 at 100", 2]);
});

test("a member polls for a leader once per election timeout", async () => {
  const { clock, self, outcome, forward } = setUp(undefined);
  forward(getId);
  await clock.advance(1100);
  self.leader = 1n;
  await clock.advance(2000);
  assert.equal(outcome.text, "1 at 2000");
});

test("a request fails after 7 s, or when its client or its member is gone", async () => {
  const silent = setUp(2n);
  const leaderless = setUp(undefined);
  const deposed = setUp(1n);
  const canceled = setUp(undefined);
  const stopped = setUp(undefined);
  for (const { forward } of [silent, leaderless, stopped]) forward(getId);
  deposed.forward(() => Promise.reject(new EtcdError("notLeader")));
  canceled.forward(getId, { signal: AbortSignal.abort() });
  canceled.self.leader = 1n;
  stopped.self.hasEnded = true;
  const all = [silent, leaderless, deposed, canceled, stopped];
  for (const { clock } of all) await clock.advance(10_000);
  assert.deepEqual(
    all.map(({ outcome }) => outcome.text),
    [
      "timedOut at 7000",
      "noLeader at 7000",
      "timedOut at 7000",
      "canceled at 1000",
      "stopped at 1000",
    ],
  );
});

test("a timeout blames the previous leader, a lost connection, or nothing", async () => {
  const { clock, self } = setUp(undefined);
  const tracker = new LeaderTracker(self as unknown as MemberProcess, {
    raft: {} as never,
    clock,
    timeouts: resolveTimeouts(),
    flush() {},
    isConnected: (_leader, sinceMs) => sinceMs >= 3000,
  });
  const reasons = (...startsMs: number[]) => startsMs.map((ms) => tracker.timeoutOf(ms).reason);
  assert.deepEqual([tracker.hasChanged(), ...reasons(0)], [false, "timedOut"]);
  await clock.advance(5000);
  self.leader = 2n;
  assert.deepEqual([tracker.hasChanged(), tracker.hasChanged()], [true, false]);
  assert.deepEqual(reasons(2999, 4000), ["timedOutByConnection", "timedOut"]);
  Object.assign(self, { leader: 1n, isLeader: true });
  tracker.hasChanged();
  assert.deepEqual(reasons(3000, 3001, 4999, 5000), [
    "timedOut",
    "timedOutByLeader",
    "timedOutByLeader",
    "timedOut",
  ]);
  Object.assign(self, { leader: undefined, isLeader: false });
  assert.deepEqual([tracker.hasChanged(), tracker.changes], [true, 2]);
});
