import assert from "node:assert/strict";
import { test } from "node:test";
import type { Forwarder, HtlcProgress, SentPayment } from "../htlcs/htlc-progress.ts";
import type { Route, RouteHop } from "../routes/route.ts";
import { TestNetwork } from "../testing/test-network.ts";
import type { HtlcNotice } from "./events.ts";

const height = 106;

/** alice → bob → carol, and a route that pays carol 10,000 satoshis. */
function threeNodes(forwarder?: Partial<Forwarder>) {
  const network = new TestNetwork();
  const { ledger } = network;
  const { payments } = ledger;
  if (forwarder !== undefined) {
    const usual = { rejectsForwards: false, allowsCircularRoutes: false };
    network.join("bob", { forwarder: { ...usual, intercept: () => "resume", ...forwarder } });
  }
  const first = network.open("alice", "bob", { pushed: 200_000n });
  const second = network.open("bob", "carol", { pushed: 500_000n });
  ledger.mine(6);
  /** `bob` and `carol` change their parts of the onion. */
  const routeOf = (
    changes: Partial<Route> & Partial<Record<"bob" | "carol", Partial<RouteHop>>> = {},
  ): Route => {
    const { bob, carol, ...whole } = changes;
    const hop = { forwardMsat: 10_000_000n, feeMsat: 0n, expiry: height + 80 };
    const hops = [
      { ...hop, channelId: first.id, to: "bob", ...bob },
      { ...hop, channelId: second.id, to: "carol", ...carol },
    ];
    return { hops, totalMsat: 10_001_010n, totalTimeLock: height + 160, ...whole };
  };
  let count = 0;
  const send = (route = routeOf(), more: Partial<SentPayment> = {}) => {
    network.events.length = 0;
    return payments.send({ id: `${count++}`, from: "alice", hash: "ab", route, ...more });
  };
  const noticesOf = (name: string): readonly HtlcNotice[] =>
    network.events.flatMap(({ to, event }) =>
      to === name && event.kind === "htlc" ? [event.htlc] : [],
    );
  return { network, ledger, payments, first, second, routeOf, send, noticesOf };
}

const outcome = (progress: HtlcProgress) =>
  progress.status === "failed" ? `${progress.code} at ${progress.sourceIndex}` : progress.status;
const arrived = (progress: HtlcProgress) =>
  progress.status === "arrived" ? progress : assert.fail(outcome(progress));
const held = (progress: HtlcProgress) =>
  progress.status === "held" ? progress : assert.fail(outcome(progress));
const refusalIn = (notices: readonly HtlcNotice[]) =>
  notices.flatMap(({ change }) => (change.kind === "linkFail" ? [change.refusal] : []))[0];

test("a forwarding node checks fee and expiry to the millisatoshi and the block", () => {
  const { payments, routeOf, send } = threeNodes();
  const expiring = (blocks: number) => ({
    totalTimeLock: height + 2016,
    bob: { expiry: height + blocks },
    carol: { expiry: 0 },
  });
  const paying = (forwardMsat: bigint) => ({ bob: { forwardMsat }, carol: { forwardMsat } });
  for (const [changes, expected] of [
    [{}, "arrived"],
    [{ totalMsat: 10_001_009n }, "FEE_INSUFFICIENT at 1"],
    [{ totalTimeLock: height + 159 }, "INCORRECT_CLTV_EXPIRY at 1"],
    [expiring(3), "EXPIRY_TOO_SOON at 1"],
    [expiring(4), "arrived"],
    [expiring(2017), "EXPIRY_TOO_FAR at 1"],
    [{ totalTimeLock: height + 2017 }, "EXPIRY_TOO_FAR at 0"],
    [paying(999n), "AMOUNT_BELOW_MINIMUM at 1"],
    [paying(1000n), "arrived"],
    [{ carol: { channelId: "7" } }, "UNKNOWN_NEXT_PEER at 1"],
    [{ carol: { to: "dave" } }, "INVALID_ONION_HMAC at 1"],
    [{ carol: { forwardMsat: 10_000_001n } }, "FINAL_INCORRECT_HTLC_AMOUNT at 2"],
    [{ carol: { expiry: height + 81 } }, "FINAL_INCORRECT_CLTV_EXPIRY at 2"],
  ] as const) {
    const progress = send(routeOf(changes));
    assert.equal(outcome(progress), expected);
    if (progress.status === "arrived") payments.fail(progress, "MPP_TIMEOUT");
  }
});

test("an HTLC may be as large as the policy and the balance allow, and is never empty", () => {
  const { network, payments, second, routeOf, send, noticesOf } = threeNodes();
  const detailOf = (forwardMsat: bigint) => {
    const hop = { forwardMsat };
    const progress = send(routeOf({ totalMsat: 600_000_000n, bob: hop, carol: hop }));
    if (progress.status === "arrived") payments.fail(progress, "MPP_TIMEOUT");
    return refusalIn(noticesOf("bob"))?.text;
  };
  const spendable = (498_778n - 10_000n - 906n) * 1000n;
  assert.equal(detailOf(spendable), undefined);
  assert.equal(detailOf(spendable + 1n), "insufficient bandwidth to route htlc");
  network.setPolicy(second, "bob", { minHtlcMsat: 0n, maxHtlcMsat: 5n });
  assert.deepEqual([0n, 1n, 5n, 6n].map(detailOf), [
    "AmountBelowMinimum",
    undefined,
    undefined,
    "htlc exceeds maximum policy amount",
  ]);
});

test("an inbound discount lowers the fee that a forwarding node requires", () => {
  const { network, first, routeOf, send } = threeNodes();
  network.setPolicy(first, "bob", { inboundBaseFeeMsat: -10n });
  assert.equal(outcome(send(routeOf({ totalMsat: 10_001_000n }))), "arrived");
  assert.equal(outcome(send(routeOf({ totalMsat: 10_000_999n }))), "FEE_INSUFFICIENT at 1");
});

test("a node sends only over its own channels, and only to a peer that is online", () => {
  const { network, second, routeOf, send } = threeNodes();
  assert.equal(outcome(send(routeOf({ bob: { channelId: second.id } }))), "UNKNOWN_NEXT_PEER at 0");
  network.leave("carol");
  assert.equal(outcome(send()), "UNKNOWN_NEXT_PEER at 1");
});

test("a payer keeps to the channel of its route, and a forwarding node to the same peer", () => {
  const { network, ledger, first, second, send } = threeNodes();
  network.open("alice", "bob", { confirmations: 0 });
  network.open("bob", "dave", { confirmations: 0 });
  const abandoned = network.open("bob", "carol", { confirmations: 0 });
  ledger.abandonChannel(abandoned, "carol");
  second.edit().isDraining = true;
  assert.equal(outcome(send()), "TEMPORARY_CHANNEL_FAILURE at 1");
  first.edit().isDraining = true;
  assert.equal(outcome(send()), "TEMPORARY_CHANNEL_FAILURE at 0");
});

test("an HTLC leaves over the channel that it came from only where circular routes are allowed", () => {
  for (const allowsCircularRoutes of [false, true]) {
    const { network, first, routeOf, send, noticesOf } = threeNodes({ allowsCircularRoutes });
    const backOver = (channelId: string) => send(routeOf({ carol: { channelId, to: "alice" } }));
    backOver(first.id);
    const detail = refusalIn(noticesOf("bob"))?.detail;
    assert.equal(detail, allowsCircularRoutes ? undefined : "CIRCULAR_ROUTE");
    const empty = network.open("alice", "bob", { confirmations: 0 });
    assert.equal(backOver(empty.id).status, allowsCircularRoutes ? "arrived" : "failed");
  }
});

test("a node that rejects forwards still sends its own payments", () => {
  const { routeOf, send } = threeNodes({ rejectsForwards: true });
  assert.equal(outcome(send()), "CHANNEL_DISABLED at 1");
  assert.equal(
    outcome(send(routeOf({ hops: routeOf().hops.slice(1) }), { from: "bob" })),
    "arrived",
  );
});

test("HTLC events and the forwarding history name the channels, indexes and amounts on both sides", () => {
  const { network, payments, first, second, routeOf, send, noticesOf } = threeNodes();
  send(routeOf({ hops: routeOf().hops.slice(0, 1) }));
  const key = arrived(send());
  assert.deepEqual(second.htlcs[0]?.origin, { channelId: first.id, index: 1 });
  payments.settle(key, "cd");
  const none = { incomingChannel: "0", incomingIndex: 0, outgoingChannel: "0", outgoingIndex: 0 };
  const intoBob = { ...none, incomingChannel: first.id, incomingIndex: 1 };
  const through = { ...intoBob, outgoingChannel: second.id };
  const incoming = { amountMsat: 10_001_010n, timeLock: height + 160 };
  const outgoing = { amountMsat: 10_000_000n, timeLock: height + 80 };
  const settle = { kind: "settle", preimage: "cd" };
  assert.deepEqual(noticesOf("alice")[0], {
    ...none,
    outgoingChannel: first.id,
    outgoingIndex: 1,
    type: "SEND",
    change: { kind: "forward", incoming: { amountMsat: 0n, timeLock: 0 }, outgoing: incoming },
  });
  assert.deepEqual(noticesOf("bob"), [
    { ...through, type: "FORWARD", change: { kind: "forward", incoming, outgoing } },
    { ...through, type: "FORWARD", change: settle },
    { ...intoBob, type: "UNKNOWN", change: { kind: "final", isSettled: true } },
  ]);
  assert.deepEqual(noticesOf("carol")[0], {
    ...none,
    incomingChannel: second.id,
    type: "RECEIVE",
    change: settle,
  });
  payments.fail(arrived(send()), "MPP_TIMEOUT");
  const amounts = { incomingMsat: 10_001_010n, outgoingMsat: 10_000_000n };
  assert.deepEqual(payments.forwardings, [
    { ...through, ...amounts, node: "bob", atMs: network.nowMs },
  ]);
});

test("a refused forward is a link failure at that node, and gives the payer its money back", () => {
  const { first, second, routeOf, send, noticesOf } = threeNodes();
  send(routeOf({ totalMsat: 10_000_000n }));
  const [{ outgoingChannel, change } = assert.fail()] = noticesOf("bob");
  assert.deepEqual(change, {
    kind: "linkFail",
    incoming: { amountMsat: 10_000_000n, timeLock: height + 160 },
    outgoing: { amountMsat: 10_000_000n, timeLock: height + 80 },
    refusal: { code: "FEE_INSUFFICIENT", detail: "NO_DETAIL", text: "FeeInsufficient" },
  });
  assert.deepEqual([outgoingChannel, first.balanceOf("alice")], [second.id, 798_778_000n]);
});

test("an attempt is sent once: its id then reports how far it has come", () => {
  const { payments, first, routeOf, send } = threeNodes();
  const changes: string[] = [];
  payments.onChange = ({ id, status }) => changes.push(`${id} ${status}`);
  const again = (id: string) => send(routeOf(), { id });
  const [paid, refused] = [arrived(again("paid")), arrived(again("refused"))];
  assert.deepEqual([again("paid"), first.htlcs.length], [paid, 2]);
  payments.settle(paid, "cd");
  payments.fail(refused, { detail: "INVOICE_CANCELED", text: "" });
  assert.deepEqual(again("paid"), { status: "settled", preimage: "cd" });
  assert.equal(outcome(again("refused")), "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS at 2");
  assert.deepEqual(changes, ["paid sent", "refused sent", "paid settled", "refused failed"]);
});

test("an interceptor holds a forward until it is resumed, with other amounts and records", () => {
  const { payments, first, second, routeOf, send } = threeNodes({ intercept: () => "hold" });
  const route = routeOf({ totalMsat: 5000n });
  const forward = held(send(route, { id: "a", wireRecords: { 65536: "01" } }));
  assert.deepEqual(forward, {
    status: "held",
    node: "bob",
    channelId: first.id,
    htlcIndex: 0,
    hash: "ab",
    amountMsat: 5000n,
    timeLock: height + 160,
    wireRecords: { 65536: "01" },
    hop: route.hops[0],
    nextChannel: second.id,
  });
  assert.deepEqual([payments.heldAt("bob"), payments.heldAt("carol")], [[forward], []]);
  const wireRecords = { 65537: "02" };
  payments.resume(forward, { incomingMsat: 30_000_000n, outgoingMsat: 20_000_000n, wireRecords });
  const key = arrived(send(route, { id: "a" }));
  assert.deepEqual([key.amountMsat, key.wireRecords], [20_000_000n, wireRecords]);
  assert.deepEqual([payments.has(forward), payments.has(key)], [false, true]);
  assert.deepEqual([payments.heldAt("bob"), payments.heldAt("carol")], [[], []]);
});

test("a forwarder that fails an HTLC after forwarding it still pays the payee", () => {
  const { payments, first, second, routeOf, send } = threeNodes();
  const sent = {
    id: "a",
    from: "alice",
    hash: "ab",
    route: routeOf(),
    wireRecords: { 65536: "01" },
  };
  const key = arrived(send(sent.route, sent));
  const changes: string[] = [];
  payments.onChange = ({ id, status }) => changes.push(`${id} ${status}`);
  payments.watch(key, () => changes.push("the payee's HTLC moved"));
  const [forward = assert.fail("nothing was forwarded")] = payments.splits.listForwarded("bob");
  assert.deepEqual(forward.wireRecords, sent.wireRecords);
  payments.splits.split(forward);
  payments.fail(forward, "TEMPORARY_CHANNEL_FAILURE");
  assert.equal(outcome(payments.send(sent)), "TEMPORARY_CHANNEL_FAILURE at 1");
  assert.deepEqual([changes, payments.splits.listForwarded("bob")], [["a failed"], []]);
  assert.deepEqual([first.htlcs.length, second.htlcs.length], [0, 1]);
  payments.settle(key, "cd");
  assert.deepEqual(payments.splits.getRemainder(sent), { status: "settled", preimage: "cd" });
  assert.equal(payments.send(sent).status, "failed");
  assert.deepEqual(changes, ["a failed", "the payee's HTLC moved"]);
  assert.deepEqual([second.htlcs, payments.forwardings], [[], []]);
});

test("an interceptor can fail a forward, or settle it without the payee", () => {
  assert.equal(
    outcome(threeNodes({ intercept: () => "INVALID_ONION_KEY" }).send()),
    "INVALID_ONION_KEY at 1",
  );
  const { payments, first, second, send } = threeNodes({ intercept: () => "hold" });
  payments.settle(held(send()), "cd");
  assert.deepEqual(
    [first.balanceOf("bob"), second.updates, payments.forwardings],
    [210_001_010n, 0, []],
  );
});

test("a watcher is called once, after its HTLC has moved, unless it was cancelled", () => {
  const { payments, second, routeOf, send } = threeNodes({ intercept: () => "hold" });
  const forward = held(send(routeOf(), { id: "a" }));
  const calls: number[] = [];
  payments.watch(forward, () => calls.push(second.htlcs.length));
  payments.watch(forward, () => assert.fail("cancelled"))();
  payments.resume(forward);
  payments.settle(arrived(send(routeOf(), { id: "a" })), "cd");
  assert.deepEqual(calls, [1]);
});

test("closing a channel cooperatively fails the payments that are locked in it, and no others", () => {
  const { ledger, first, second, routeOf, send } = threeNodes();
  const direct = routeOf({ hops: routeOf().hops.slice(0, 1) });
  const both = () => [send(routeOf(), { id: "far" }), send(direct, { id: "near" })].map(outcome);
  both();
  ledger.closeChannel({ channel: second, by: "bob", isForced: false, satPerVbyte: 1n });
  assert.deepEqual(both(), ["PERMANENT_CHANNEL_FAILURE at 1", "arrived"]);
  ledger.closeChannel({ channel: first, by: "bob", isForced: false, satPerVbyte: 1n });
  assert.equal(both()[1], "PERMANENT_CHANNEL_FAILURE at 0");
  assert.equal(first.closing?.payouts.get("bob"), 200_000n);
});

test("of more than 100,000 attempts the oldest that has ended is forgotten", () => {
  const { payments, routeOf, send } = threeNodes({ intercept: () => "hold" });
  const direct = routeOf({ hops: routeOf().hops.slice(0, 1) });
  const failing = routeOf({ bob: { channelId: "7" } });
  const ask = (id: string) => send(failing, { id }).status;
  send(routeOf(), { id: "held" });
  send(direct, { id: "arrived" });
  for (const id of ["oldest", "next"]) payments.settle(arrived(send(direct, { id })), "cd");
  for (let count = 4; count < 100_000; count++) send(failing);
  assert.equal(ask("oldest"), "settled");
  send(failing);
  assert.deepEqual(["held", "arrived", "next", "oldest"].map(ask), [
    "held",
    "arrived",
    "settled",
    "failed",
  ]);
});

test("the forwarding history keeps the newest 100,000", () => {
  const { payments, send } = threeNodes();
  const { forwardings } = payments;
  const forward = () => payments.settle(arrived(send()), "cd");
  forward();
  const [oldest = assert.fail()] = forwardings;
  while (forwardings.length < 99_999) forwardings.push(oldest);
  for (const index of [1, 2]) {
    forward();
    assert.deepEqual([forwardings.length, forwardings.at(-1)?.incomingIndex], [100_000, index]);
  }
});
