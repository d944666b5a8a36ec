import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { subsidyAt } from "./chain/block.ts";
import type { Channel } from "./channels/channel.ts";
import type { ArrivedHtlc } from "./htlcs/htlc-progress.ts";
import { Ledger } from "./ledger.ts";
import { channelPoint } from "./network/closings.ts";
import type { Route } from "./routes/route.ts";
import { TestNode } from "./testing/test-node.ts";

const startMs = 1_766_000_000_000;
const hash = "ab".repeat(32);
const preimage = "cd".repeat(32);
let sends = 0;
const refusal = {
  detail: "UNKNOWN_INVOICE",
  text: "invoice not found",
} as const;

/** alice —1,000,000, 200,000 pushed→ bob —2,000,000→ carol, as recorded from real nodes. */
function threeNodes() {
  const ledger = new Ledger(() => startMs);
  const [alice, bob, carol] = ["alice", "bob", "carol"].map((name) => new TestNode(ledger, name));
  assert.ok(alice !== undefined && bob !== undefined && carol !== undefined);
  ledger.fund(alice.script, 5_000_000n);
  ledger.fund(bob.script, 5_000_000n);
  const first = alice.open(bob, 1_000_000n, 200_000n);
  const second = bob.open(carol, 2_000_000n);
  ledger.mine(6);
  return { ledger, alice, bob, carol, first, second };
}

function routeOf(ledger: Ledger, from: TestNode, to: TestNode, amountMsat: bigint): Route {
  const finalExpiry = ledger.chain.tip.height + 80;
  const order = { from: from.identity, to: to.identity, amountMsat, finalExpiry };
  const route = ledger.findRoute({ ...order, feeLimitMsat: amountMsat });
  assert.ok(typeof route === "object", String(route));
  return route;
}

test("balances are those of real nodes, to the satoshi", () => {
  const { ledger, alice, bob, carol, first, second } = threeNodes();
  const shown = (channel: Channel, side: TestNode) => {
    const { localMsat, remoteMsat, commitFee, commitWeight } = channel.viewOf(side.identity);
    return [localMsat / 1000n, remoteMsat / 1000n, commitFee, commitWeight].map(Number);
  };
  assert.deepEqual(shown(first, alice), [798_778, 200_000, 562, 1116]);
  assert.deepEqual(shown(second, bob), [1_998_778, 0, 892, 772]);
  const route = routeOf(ledger, alice, carol, 10_000_000n);
  const { height } = ledger.chain.tip;
  assert.equal(route.totalMsat, 10_001_010n);
  assert.equal(route.totalTimeLock, height + 160);
  const arrived = ledger.payments.send({
    id: `${sends++}`,
    from: alice.identity,
    hash,
    route,
  }) as ArrivedHtlc;
  assert.deepEqual(shown(first, alice), [788_690, 200_000, 649, 1288]);
  ledger.payments.settle(arrived, preimage);
  ledger.payments.settle(arrived, preimage);
  assert.deepEqual(shown(first, alice), [788_776, 210_001, 563, 1116]);
  assert.deepEqual(shown(second, carol), [10_000, 1_988_778, 562, 1116]);
});

test("HTLCs with the same index in both directions of a channel are resolved separately", () => {
  const { ledger, alice, bob, first } = threeNodes();
  const send = (from: TestNode, to: TestNode, amountMsat: bigint) => {
    const route = routeOf(ledger, from, to, amountMsat);
    return ledger.payments.send({
      id: `${sends++}`,
      from: from.identity,
      hash,
      route,
    }) as ArrivedHtlc;
  };
  const [there, back] = [send(alice, bob, 5_000_000n), send(bob, alice, 3_000_000n)];
  ledger.payments.settle(there, preimage);
  ledger.payments.fail(back, refusal);
  assert.deepEqual([first.balanceOf(bob.identity), first.htlcs], [205_000_000n, []]);
});

test("a node forwards over another channel to the same peer when the requested one lacks the balance", () => {
  const { ledger, alice, bob, carol, first } = threeNodes();
  const sendFromCarol = (route: Route) =>
    ledger.payments.send({ id: `${sends++}`, from: carol.identity, hash, route });
  bob.open(carol, 1_000_000n, 500_000n);
  ledger.mine(6);
  const route = routeOf(ledger, carol, alice, 300_000_000n);
  const direction = `${first.id}:${bob.identity}`;
  assert.deepEqual(sendFromCarol(route), {
    status: "failed",
    code: "TEMPORARY_CHANNEL_FAILURE",
    sourceIndex: 1,
    direction,
  });
  const parallel = bob.open(alice, 500_000n);
  ledger.mine(6);
  assert.equal((sendFromCarol(route) as ArrivedHtlc).channelId, parallel.id);
});

test("of two processes with one key, one that reconnects keeps the channel, and a late write loses it", () => {
  const { ledger, alice, bob, first } = threeNodes();
  const one = alice.join();
  const other = alice.join();
  assert.ok(!ledger.isConnected(one));
  ledger.join(one);
  assert.equal(first.status, "open", "nothing has happened since");
  ledger.join(other);
  const route = routeOf(ledger, alice, bob, 5_000_000n);
  const id = `${sends++}`;
  const arrived = ledger.payments.send({ id, from: alice.identity, hash, route }) as ArrivedHtlc;
  ledger.payments.settle(arrived, preimage);
  ledger.join(one);
  assert.equal(first.status, "open");
  ledger.closeOutdated(first, alice.identity);
  assert.equal(first.closing?.by, bob.identity);
  assert.equal(first.closing?.isForced, true);
});

test("a node whose database was rolled back loses the channels that have changed since", () => {
  const { ledger, alice, bob, first } = threeNodes();
  const point = channelPoint(first);
  const [before, after] = [first.updates, first.updates + 2];
  const route = routeOf(ledger, alice, bob, 5_000_000n);
  const sent = ledger.payments.send({ id: `${sends++}`, from: alice.identity, hash, route });
  alice.join(new Map([[point, before]]));
  assert.equal(first.status, "open", "a state that was never stored cannot be lost");
  ledger.payments.settle(sent as ArrivedHtlc, preimage);
  ledger.noteSaved(alice.identity, first, after);
  alice.join(new Map([[point, after]]));
  assert.equal(first.status, "open");
  alice.join(new Map([[point, before]]));
  assert.equal(first.closing?.by, bob.identity);
});

test("each node learns of a payment in the recorded order", () => {
  const { ledger, alice, bob, carol } = threeNodes();
  for (const node of [alice, bob, carol]) node.events.length = 0;
  const route = routeOf(ledger, alice, carol, 10_000_000n);
  const settled = ledger.payments.send({
    id: `${sends++}`,
    from: alice.identity,
    hash,
    route,
  }) as ArrivedHtlc;
  ledger.payments.settle(settled, preimage);
  const htlcs = (node: TestNode) => node.reported().filter((words) => words.includes(" "));
  assert.deepEqual(htlcs(alice), ["SEND forward", "SEND settle"]);
  assert.deepEqual(htlcs(bob), ["FORWARD forward", "FORWARD settle", "UNKNOWN final"]);
  assert.deepEqual(htlcs(carol), ["RECEIVE settle", "UNKNOWN final"]);
  assert.equal(alice.reported().filter((words) => words === "CHANNEL_UPDATE").length, 2);
  assert.equal(bob.reported().filter((words) => words === "CHANNEL_UPDATE").length, 4);
  for (const node of [alice, bob, carol]) node.events.length = 0;
  const failed = ledger.payments.send({
    id: `${sends++}`,
    from: alice.identity,
    hash,
    route,
  }) as ArrivedHtlc;
  ledger.payments.fail(failed, refusal);
  assert.deepEqual(htlcs(alice), ["SEND forward", "SEND forwardFail"]);
  assert.deepEqual(htlcs(bob), ["FORWARD forward", "FORWARD forwardFail", "UNKNOWN final"]);
  assert.deepEqual(htlcs(carol), ["RECEIVE linkFail", "UNKNOWN final"]);
});

test("a channel opens, is lost with its peer, comes back, and closes, block by block", () => {
  const { ledger, alice, bob, first } = threeNodes();
  const opening = ["PENDING_OPEN_CHANNEL", "OPEN_CHANNEL", "ACTIVE_CHANNEL"];
  assert.deepEqual(alice.reported(), opening);
  alice.events.length = 0;
  bob.leave();
  assert.deepEqual(alice.reported(), ["INACTIVE_CHANNEL"]);
  bob.join();
  assert.deepEqual(alice.reported(), ["INACTIVE_CHANNEL", "ACTIVE_CHANNEL"]);
  alice.events.length = 0;
  const before = alice.funds;
  ledger.closeChannel({ channel: first, by: alice.identity, isForced: false, satPerVbyte: 2n });
  assert.deepEqual(alice.reported(), ["INACTIVE_CHANNEL"]);
  ledger.mine(1);
  assert.deepEqual(alice.reported(), ["INACTIVE_CHANNEL", "CLOSED_CHANNEL"]);
  ledger.mine(1);
  assert.equal(first.status, "closing");
  ledger.mine(1);
  assert.equal(first.status, "closed");
  assert.equal(alice.reported().at(-1), "FULLY_RESOLVED_CHANNEL");
  assert.equal(alice.funds - before, 800_000n - 206n);
});

test("the side that force closes gets its balance after the delay", () => {
  const { ledger, bob, carol, second } = threeNodes();
  const before = bob.funds;
  ledger.closeChannel({ channel: second, by: bob.identity, isForced: true, satPerVbyte: 2n });
  ledger.mine(second.delay - 1);
  assert.equal(bob.funds, before);
  ledger.mine(2);
  assert.equal(bob.funds - before, 1_998_778n - 122n);
  assert.equal(bob.reported().at(-1), "FULLY_RESOLVED_CHANNEL");
  assert.equal(carol.reported().at(-1), "FULLY_RESOLVED_CHANNEL");
});

/** What a run of random actions can do; numbers choose nodes, channels and amounts. */
const action = fc.record({
  what: fc.constantFrom(
    "pay",
    "pay",
    "pay",
    "settle",
    "fail",
    "open",
    "close",
    "force",
    "mine",
    "leave",
    "join",
    "fund",
  ),
  one: fc.nat(3),
  other: fc.nat(3),
  amount: fc.integer({ min: 1, max: 900_000 }),
});

test("no satoshi appears or vanishes, whatever nodes do", async () => {
  await fc.assert(
    fc.property(fc.array(action, { minLength: 20, maxLength: 120 }), (actions) => {
      const ledger = new Ledger(() => startMs);
      const nodes = ["a", "b", "c", "d"].map((name) => new TestNode(ledger, name));
      for (const node of nodes) ledger.fund(node.script, 10_000_000n);
      const waiting: ArrivedHtlc[] = [];
      for (const { what, one, other, amount } of actions) {
        try {
          act(what, { ledger, nodes, waiting, one, other, amount });
        } catch (error) {
          assert.equal((error as Error).name, "LedgerError", String(error));
        }
        for (const channel of ledger.channels) checkChannel(channel);
      }
      // A block can trigger a sweep, whose fee belongs to no one until it is mined too.
      do ledger.mine(1);
      while (ledger.chain.mempool.length > 0);
      const mined = Array.from({ length: ledger.chain.tip.height }, (_value, at) =>
        subsidyAt(at + 1),
      );
      assert.equal(
        ledger.chain.supply,
        mined.reduce((total, sats) => total + sats, 0n),
      );
    }),
    { numRuns: 60 },
  );
});

/** What both have, what is locked, and the fee are the capacity; only thousandths are rounded. */
function checkChannel(channel: Channel): void {
  const { localMsat, remoteMsat, unsettledMsat } = channel.viewOf(channel.terms.funder);
  assert.ok(localMsat >= 0n && remoteMsat >= 0n && unsettledMsat >= 0n);
  const fee = channel.terms.capacity - (localMsat + remoteMsat + unsettledMsat) / 1000n;
  const visible = channel.htlcs.filter(({ amountMsat }) => amountMsat >= 354_000n).length;
  assert.equal(fee, 660n + (500n * (1124n + 172n * BigInt(visible))) / 1000n);
}

interface Turn {
  readonly ledger: Ledger;
  readonly nodes: readonly TestNode[];
  readonly waiting: ArrivedHtlc[];
  readonly one: number;
  readonly other: number;
  readonly amount: number;
}

function act(what: string, { ledger, nodes, waiting, one, other, amount }: Turn): void {
  const [from, to] = [nodes[one] as TestNode, nodes[other] as TestNode];
  const channel = ledger.channels[amount % Math.max(1, ledger.channels.length)];
  const isOpen = channel?.status === "open";
  if (what === "mine") ledger.mine(1 + (amount % 8));
  else if (what === "fund") ledger.fund(from.script, BigInt(amount + 1000));
  else if (what === "leave") from.leave();
  else if (what === "join") from.join();
  else if (what === "open") from.open(to, BigInt(amount + 20_000), BigInt(amount % 9000));
  else if (what === "settle" || what === "fail") {
    const [arrived] = waiting.splice(amount % Math.max(1, waiting.length), 1);
    if (arrived === undefined) return;
    if (what === "settle") ledger.payments.settle(arrived, preimage);
    else ledger.payments.fail(arrived, refusal);
  } else if (what === "pay") {
    const amountMsat = BigInt(amount) * 997n;
    const finalExpiry = ledger.chain.tip.height + 80;
    const ends = { from: from.identity, to: to.identity };
    const route = ledger.findRoute({ ...ends, amountMsat, finalExpiry, feeLimitMsat: amountMsat });
    if (typeof route !== "object" || route.hops.length === 0) return;
    const sent = ledger.payments.send({ id: `${sends++}`, from: from.identity, hash, route });
    if (sent.status === "arrived") waiting.push(sent);
  } else if (isOpen) {
    const by = channel.terms.funder;
    ledger.closeChannel({ channel, by, isForced: what === "force", satPerVbyte: 2n });
  }
}

test("an HTLC can be looked up and settled by a key without its node", () => {
  const { ledger, alice, bob } = threeNodes();
  const route = routeOf(ledger, alice, bob, 5_000_000n);
  const sent = { id: `${sends++}`, from: alice.identity, hash, route };
  const { channelId, htlcIndex } = ledger.payments.send(sent) as ArrivedHtlc;
  assert.equal(ledger.payments.has({ channelId, htlcIndex: htlcIndex + 1 }), false);
  assert.equal(ledger.payments.has({ channelId, htlcIndex }), true);
  ledger.payments.settle({ channelId, htlcIndex }, preimage);
  assert.deepEqual(ledger.payments.send(sent), { status: "settled", preimage });
});
