import assert from "node:assert/strict";
import { test } from "node:test";
import { Channel } from "../channels/channel.ts";
import { type ChannelPolicy, defaultPolicy } from "../channels/policy.ts";
import { type BuildRouteRequest, buildRoute } from "./build-route.ts";
import { findRoute, type RouteOrder } from "./find-route.ts";
import { directionOf, forwardingFee } from "./route.ts";
import { edgesTo, type RouteGraph } from "./route-graph.ts";

const policyWith = (changes?: Partial<ChannelPolicy>) => ({
  ...defaultPolicy(1_000_000n, 0),
  ...changes,
});

/** Announced channels of 1,000,000 satoshis, half on each side. `ab` and `ab2` join a to b, with a's policy. */
function graphOf(policies: Readonly<Record<string, Partial<ChannelPolicy>>>, secret = "") {
  const channels = Object.entries(policies).map(([id, policy]) => {
    const [funder = "", fundee = ""] = id;
    const channel = new Channel({
      point: { txid: id, index: 0 },
      capacity: 1_000_000n,
      pushed: 500_000n,
      funder,
      fundee,
      isPrivate: id === secret,
      memo: "",
      pendingId: id,
      confirmations: 1,
    });
    channel.edit(channel.policies).set(funder, policyWith(policy)).set(fundee, policyWith());
    return Object.assign(channel, {
      id,
      status: "open",
      isActive: true,
      isAnnounced: id !== secret,
    });
  });
  const lookup: RouteGraph = {
    channelOf: (id) => channels.find((channel) => channel.id === id),
    channelsOf: (node) => channels.filter((channel) => channel.has(node) && channel.id !== secret),
    policyOf: (channel, from) => channel.policies.get(from),
  };
  const usual = { from: "a", amountMsat: 10_000_000n, finalExpiry: 200 };
  const find = (to: string, order: Partial<RouteOrder> = {}) =>
    findRoute(lookup, { ...usual, to, feeLimitMsat: 10n ** 9n, ...order });
  const build = (nodes: string, order: Partial<BuildRouteRequest> = {}) =>
    buildRoute(lookup, { ...usual, nodes: [...nodes], ...order });
  const idsOf = (route: ReturnType<typeof find | typeof build>) =>
    typeof route === "object" ? route.hops.map(({ channelId }) => channelId).join(" ") : route;
  return {
    lookup,
    find,
    build,
    channel: (id: string) => lookup.channelOf(id) ?? assert.fail(),
    found: (...order: Parameters<typeof find>) => idsOf(find(...order)),
    built: (...order: Parameters<typeof build>) => idsOf(build(...order)),
  };
}

/** What the funder of such a channel can send: less the commitment, its reserve and the fee buffer. */
const spendable = (500_000n - 1222n - 10_000n - 906n) * 1000n;
/** Two ways from a to d; the one over b is cheaper by a millisatoshi. */
const diamond = { ac: {}, cd: { baseFeeMsat: 1001n }, ab: {}, bd: {} };

test("fees and time locks add up from the payee backwards, as in BOLT 7, and the payer pays itself none", () => {
  const { find, build } = graphOf({
    ab: { baseFeeMsat: 999_999n, timeLockDelta: 999 },
    bc: { baseFeeMsat: 200n, feeRate: 2000n, timeLockDelta: 20 },
    cd: { baseFeeMsat: 300n, feeRate: 3000n, timeLockDelta: 30 },
  });
  const route = {
    hops: [
      { channelId: "ab", to: "b", forwardMsat: 10_030_300n, feeMsat: 20_260n, expiry: 230 },
      { channelId: "bc", to: "c", forwardMsat: 10_000_000n, feeMsat: 30_300n, expiry: 200 },
      { channelId: "cd", to: "d", forwardMsat: 10_000_000n, feeMsat: 0n, expiry: 200 },
    ],
    totalMsat: 10_050_560n,
    totalTimeLock: 250,
  };
  assert.deepEqual(find("d"), { ...route, probability: 1 });
  const built = build("bcd");
  assert.deepEqual(built, { ...(built as object), ...route });
});

test("an inbound fee applies to the amount with the outbound fee, and a discount ends at zero", () => {
  const outbound = policyWith({ baseFeeMsat: 1_000_000n, feeRate: 0n });
  const feeWith = (inbound: Partial<ChannelPolicy>) =>
    forwardingFee(policyWith(inbound), outbound, 9_000_000n);
  assert.equal(forwardingFee(undefined, outbound, 9_000_000n), 1_000_000n);
  assert.equal(feeWith({ inboundBaseFeeMsat: 5n, inboundFeeRate: -1000n }), 990_005n);
  assert.equal(feeWith({ inboundBaseFeeMsat: -999_999n }), 1n);
  assert.equal(feeWith({ inboundBaseFeeMsat: -2_000_000n }), 0n);
});

test("the cheapest route wins, whatever its length and the payer's own policy", () => {
  assert.equal(graphOf(diamond).found("d"), "ab bd");
  const own = { baseFeeMsat: 9000n, timeLockDelta: 999 };
  assert.equal(graphOf({ ...diamond, ab: own }).found("d"), "ab bd");
  const expensive = { baseFeeMsat: 5000n };
  assert.equal(graphOf({ ab: {}, bd: expensive, bc: {}, cd: {} }).found("d"), "ab bc cd");
});

test("a node with parallel channels is offered their highest fee and time lock", () => {
  const { find, found } = graphOf({
    ab: {},
    bc: { timeLockDelta: 99 },
    bc2: { baseFeeMsat: 5000n },
    bc3: { baseFeeMsat: 9000n, isDisabled: true },
  });
  const route = find("c");
  assert.equal(found("c"), "ab bc2");
  assert.deepEqual(typeof route === "object" && [route.totalMsat, route.totalTimeLock], [
    10_005_010n,
    299,
  ]);
});

test("a longer time lock costs 15 billionths of the amount a block", () => {
  // 1000 more blocks for 10,000 satoshis are worth 150 millisatoshis.
  const against = (baseFeeMsat: bigint) =>
    graphOf({ ...diamond, bd: { timeLockDelta: 1080 }, cd: { baseFeeMsat } }).found("d");
  assert.deepEqual([1149n, 1151n].map(against), ["ac cd", "ab bd"]);
});

test("a failed attempt is worth 100 satoshis and 0.1 %, more to a payer in a hurry", () => {
  const probability: RouteOrder["probability"] = ({ from }) => (from === "b" ? 0.5 : 1);
  for (const [timePreference, worthMsat] of [
    [undefined, 110_000n],
    [1, 2_090_000n],
    [-1, 5789n],
  ] as const) {
    const against = (moreMsat: bigint): string | number =>
      graphOf({ ...diamond, cd: { baseFeeMsat: 1000n + moreMsat } }).found("d", {
        probability,
        timePreference,
      });
    assert.deepEqual([worthMsat - 3n, worthMsat + 3n].map(against), ["ac cd", "ab bd"]);
  }
});

test("a route's chance is the product of those of its channels, and no chance is no route", () => {
  const { find } = graphOf({ ab: {}, bc: {} });
  const route = find("c", { probability: () => 0.5 });
  assert.equal(typeof route === "object" && route.probability, 0.25);
  assert.equal(find("c", { probability: () => 0 }), "noRoute");
});

test("a route may reach each limit of its order, but not exceed it", () => {
  const { found } = graphOf({ ab: {}, bc: {} });
  for (const [reached, exceeded] of [
    [{ feeLimitMsat: 1010n }, { feeLimitMsat: 1009n }],
    [{ maxExpiry: 280 }, { maxExpiry: 279 }],
    [{ maxHops: 2 }, { maxHops: 1 }],
    [{ amountMsat: 1000n }, { amountMsat: 999n }],
  ]) {
    assert.deepEqual([found("c", reached), found("c", exceeded)], ["ab bc", "noRoute"]);
  }
});

test("a route has at most 20 hops", () => {
  const nodes = "abcdefghijklmnopqrstuv";
  const ids = Array.from({ length: 21 }, (_value, at) => nodes.slice(at, at + 2));
  const { found } = graphOf(Object.fromEntries(ids.map((id) => [id, {}])));
  assert.deepEqual([found("u"), found("v")], [ids.slice(0, 20).join(" "), "noRoute"]);
});

test("an order can choose the first channel or the last hop, and exclude a direction", () => {
  const { found } = graphOf(diamond);
  for (const order of [
    { firstChannels: ["ac"] },
    { lastHop: "c" },
    { excluded: new Set([directionOf("bd", "b")]) },
  ]) {
    assert.equal(found("d", order), "ac cd");
  }
  assert.equal(found("d", { excluded: new Set([directionOf("bd", "d")]) }), "ab bd");
});

test("a route avoids a channel that is disabled or too small", () => {
  const over = (bd: Partial<ChannelPolicy>, state: Partial<Channel> = {}) => {
    const { found, channel } = graphOf({ ...diamond, bd });
    Object.assign(channel("bd"), state);
    return found("d");
  };
  assert.equal(over({ maxHtlcMsat: 10_000_000n }), "ab bd");
  assert.equal(over({}, { isDraining: true }), "ab bd", "a payer knows only its own balances");
  assert.equal(over({}, { isActive: false }), "ab bd", "and only its own peers");
  for (const route of [
    over({ maxHtlcMsat: 9_999_999n }),
    over({ isDisabled: true }),
    over({}, { policies: new Map() }),
  ]) {
    assert.equal(route, "ac cd");
  }
  assert.equal(graphOf({ ab: { isDisabled: true } }).found("b"), "ab", "its own still sends");
});

test("the balance is insufficient only when all of the payer's channels together have too little", () => {
  const { found, channel } = graphOf({ ab: {}, ab2: {}, ab3: {} });
  channel("ab3").isActive = false;
  assert.deepEqual(
    [spendable, spendable + 1n, 2n * spendable, 2n * spendable + 1n].map((amountMsat) =>
      found("b", { amountMsat }),
    ),
    ["ab", "noRoute", "noRoute", "insufficientBalance"],
  );
  assert.equal(found("b", { amountMsat: 900_000_000n, viewer: "c" }), "ab");
});

test("of parallel channels a payer takes the one with the most balance", () => {
  const { found, built, channel } = graphOf({ ab: {}, ab2: {}, ab3: {}, ca: {} });
  for (const id of ["ab", "ab3"]) {
    channel(id).addHtlc({ from: "a", amountMsat: 1000n, hash: "", expiry: 0, origin: undefined });
  }
  assert.deepEqual([found("b"), built("b")], ["ab2", "ab2"]);
  assert.equal(found("b", { from: "c" }), "ca ab", "other nodes do not know these balances");
});

test("a node can pay itself in a circle", () => {
  const { found, built } = graphOf({ ab: {}, bc: {}, ca: {} });
  assert.equal(found("a", { firstChannels: ["ab"], lastHop: "c" }), "ab bc ca");
  assert.equal(built("bca"), "ab bc ca");
});

test("a private channel is used only with a hint, at the hint's fee", () => {
  const { found, find } = graphOf({ ab: {}, bc: {}, cd: {} }, "bc");
  const policy = { baseFeeMsat: 7n, feeRate: 0n, timeLockDelta: 9 };
  const hints = [{ channelId: "bc", from: "b", to: "c", policy }];
  assert.deepEqual(
    [found("c"), found("d"), found("d", { hints })],
    ["noRoute", "noRoute", "ab bc cd"],
  );
  const hinted = find("c", { hints });
  assert.equal(typeof hinted === "object" && hinted.totalMsat, 10_000_007n);
});

test("a hint of an unknown channel is believed, with 10 BTC and no minimum, unless it is the payer's", () => {
  const { lookup, found } = graphOf({ ab: { minHtlcMsat: 0n } });
  const policy = { baseFeeMsat: 7n, feeRate: 0n, timeLockDelta: 9 };
  const hints = ["bx", "ay"].map((id) => ({
    channelId: id,
    from: id.charAt(0),
    to: id.charAt(1),
    policy,
  }));
  assert.deepEqual(
    [found("x", { hints, amountMsat: 1n }), found("y", { hints })],
    ["ab bx", "noRoute"],
  );
  const edges = edgesTo(lookup, "x", { from: "a", to: "x", hints });
  assert.deepEqual(
    edges.map((edge) => [edge.capacityMsat, edge.policy.minHtlcMsat, edge.policy.baseFeeMsat]),
    [[10n ** 12n, 0n, 7n]],
  );
  assert.equal(edgesTo(lookup, "b", { from: "a", to: "x", hints })[0]?.capacityMsat, 10n ** 9n);
});

test("a built route pays for the most expensive parallel channel that fits, except at the first hop", () => {
  const expensive = { baseFeeMsat: 5000n };
  const small = { baseFeeMsat: 9000n, maxHtlcMsat: 1000n };
  const { built } = graphOf({ ab: {}, ab2: expensive, bc: {}, bc2: expensive, bc3: small });
  assert.equal(built("bc"), "ab bc2");
  assert.equal(built("bc", { firstChannels: ["ab2"] }), "ab2 bc2");
});

test("a route that cannot be built names the last hop without a fitting channel", () => {
  const { built } = graphOf({ ab: {}, bc: { maxHtlcMsat: 10_000_000n }, cd: {} });
  assert.deepEqual(
    ["c", "bd", "xbd", "bc", "bcd"].map((nodes) => built(nodes)),
    [0, 1, 2, "ab bc", 1],
  );
});

test("without an amount a route is built for the least that each hop accepts", () => {
  const leastOf = (...minima: readonly [bigint, bigint, bigint]) => {
    const [ab, bc, bc2] = minima.map((minHtlcMsat) => ({ minHtlcMsat }));
    const route = graphOf({ ab: { ...ab }, bc: { ...bc }, bc2: { ...bc2 } }).build("bc", {
      amountMsat: 0n,
    });
    return typeof route === "object" && route.hops.at(-1)?.forwardMsat;
  };
  assert.deepEqual(
    [leastOf(1000n, 9000n, 5000n), leastOf(7000n, 5000n, 9000n), leastOf(0n, 0n, 0n)],
    [5000n, 7000n, 1n],
  );
});
