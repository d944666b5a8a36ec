import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import { RaftError } from "@leaderlab/raft";
import { resolveTimeouts } from "../protocol/timing.ts";
import { Counters } from "./member-stats.ts";
import { type ProposalRequest, Proposals, type ProposalsDeps } from "./proposals.ts";

const change = { kind: "remove", memberId: 2n } as const;

function setUp(leader: bigint | undefined) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const calls: string[] = [];
  const raft = {
    leader,
    propose: (_operation: unknown, bytes: number): unknown => calls.push(`propose ${bytes}`),
    proposeChange: ({ kind }: { kind: string }) => calls.push(kind),
  };
  const counters = new Counters();
  const proposals = new Proposals({
    raft: raft as unknown as ProposalsDeps["raft"],
    clock,
    counters,
    timeouts: resolveTimeouts(),
    maxBytes: 100,
    flush: () => calls.push("flush"),
    timeoutError: () => new EtcdError("timedOut"),
  });
  const submit = (overrides: Partial<ProposalRequest> = {}) => {
    const request = {
      operation: { work() {} },
      bytes: 0,
      context: undefined,
      change: undefined,
      ...overrides,
    };
    const tracked = { operation: request.operation, state: "pending" };
    proposals.submit(request).catch((error: EtcdError) => (tracked.state = error.reason));
    return tracked;
  };
  const tickAfter = async (ms: number) => {
    await clock.advance(ms);
    proposals.tick(clock.now());
    await clock.advance(0);
  };
  return { clock, raft, calls, counters, proposals, submit, tickAfter };
}

test("a write times out after 7 s, but a membership change never does", async () => {
  const { calls, counters, proposals, submit, tickAfter } = setUp(1n);
  const [removal, write] = [submit({ change }), submit({ bytes: 5 })];
  assert.deepEqual([calls, proposals.pending], [["remove", "flush", "propose 5", "flush"], 2]);
  await tickAfter(6999);
  assert.equal(write.state, "pending");
  await tickAfter(1);
  assert.deepEqual([write.state, removal.state], ["timedOut", "pending"]);
  assert.deepEqual([counters.proposalsFailed, proposals.pending], [1, 1]);
  assert.equal(proposals.take(write.operation), undefined);
});

test("without a leader a write is held for 7 s, and a membership change until there is one", async () => {
  const { clock, raft, calls, proposals, submit, tickAfter } = setUp(undefined);
  const [write, removal] = [submit(), submit({ change })];
  proposals.releaseHeld();
  assert.deepEqual([calls, proposals.pending], [[], 0]);
  proposals.tick(7000);
  await tickAfter(7000);
  assert.deepEqual([write.state, removal.state], ["deadlineExceeded", "pending"]);
  submit({ bytes: 3 });
  raft.leader = 1n;
  proposals.releaseHeld();
  proposals.releaseHeld();
  assert.deepEqual(calls, ["remove", "flush", "propose 3", "flush"]);
  assert.deepEqual([proposals.pending, clock.pending], [2, 0]);
});

test("a held write whose client has left is never proposed", async () => {
  const { clock, raft, calls, proposals, submit } = setUp(undefined);
  const client = new AbortController();
  const write = submit({ context: client });
  client.abort();
  raft.leader = 1n;
  proposals.releaseHeld();
  await clock.advance(0);
  assert.deepEqual([write.state, calls], ["canceled", []]);
});

test("a signal is read only once its proposal has waited for a tick", async () => {
  const { submit, tickAfter } = setUp(1n);
  const removal = submit({ change, context: { signal: AbortSignal.abort() } });
  await tickAfter(99);
  assert.equal(removal.state, "pending");
  await tickAfter(1);
  assert.equal(removal.state, "canceled");
});

test("proposals in progress are limited in size, except for a single large one", async () => {
  const { clock, proposals, submit } = setUp(1n);
  const [large, second] = [submit({ bytes: 500 }), submit()];
  proposals.take(large.operation);
  const rest = [60, 41, 40].map((bytes) => submit({ bytes }));
  await clock.advance(0);
  assert.deepEqual(
    [large, second, ...rest].map(({ state }) => state),
    ["pending", "tooManyRequests", "pending", "tooManyRequests", "pending"],
  );
});

test("proposals in progress are limited in number", async () => {
  const { clock, proposals, submit } = setUp(1n);
  for (let count = 0; count < 100_000; count++) submit();
  const extra = submit();
  await clock.advance(0);
  assert.deepEqual([extra.state, proposals.pending], ["tooManyRequests", 100_000]);
});

test("a proposal that raft drops fails at once, and the rest fail when the process exits", async () => {
  const { clock, raft, counters, proposals, submit } = setUp(undefined);
  const held = submit();
  raft.leader = 1n;
  raft.propose = () => {
    throw new RaftError("proposalDropped");
  };
  const dropped = submit();
  proposals.stop();
  await clock.advance(0);
  assert.deepEqual([dropped.state, held.state], ["proposalDropped", "stopped"]);
  assert.deepEqual([counters.proposalsFailed, clock.pending], [1, 0]);
});
