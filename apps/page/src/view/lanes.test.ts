import assert from "node:assert/strict";
import { test } from "node:test";
import {
  buildOutage,
  buildTimeline,
  cut,
  etcdStarts,
  etcdStops,
  expires,
  invoiceAdded,
  invoiceFails,
  leads,
  members,
  type Script,
  stateAfter,
  waits,
} from "../testing/timelines.ts";
import { type LaneSpan, Lanes, visibleItems, visibleSpans, withOutages } from "./lanes.ts";
import {
  channelRows,
  describePayment,
  locatePayment,
  paymentStatus,
  viewChannel,
} from "./money-view.ts";

function lanesOf(...script: Script): Lanes {
  const lanes = new Lanes();
  for (const event of buildTimeline(...script)) lanes.add(event);
  return lanes;
}

const range = ({ fromMs, toMs }: Pick<LaneSpan, "fromMs" | "toMs">) => `${fromMs}–${toMs ?? ""}`;
const laneOf = (lanes: Lanes, name: string) =>
  lanes.all.find((lane) => lane.name === name) ?? assert.fail(name);
/** The spans of a lane that take any time. */
const spansOf = (lanes: Lanes, name: string) =>
  laneOf(lanes, name)
    .spans.filter(({ fromMs, toMs }) => fromMs !== toMs)
    .map((span) => `${range(span)} ${span.appearance} ${span.caption}`.trim());
const spanOf = (
  fromMs: number,
  toMs?: number,
  appearance: LaneSpan["appearance"] = "leads",
): LaneSpan => ({
  fromMs,
  toMs,
  appearance,
  caption: "",
});
const ready = (node: string, isReady: boolean) =>
  ({ kind: "readinessChanged", node, isReady }) as const;
const channel = {
  channelPoint: "",
  status: "open",
  from: "lnd",
  to: "bob",
  capacity: 9,
  fromBalance: 5,
  toBalance: 3,
  inFlight: 0,
} as const;
const sent = { kind: "paymentSent", payment: "ab", from: "lnd", to: "bob", satoshis: 5 } as const;

test("lanes have the order of the page, whichever comes first, and each node and client has its own", () => {
  const lanes = lanesOf(
    ready("a", true),
    { kind: "proxyStarted", endpoint: "" },
    { kind: "clientPaused", client: "x" },
    { kind: "clientPaused", client: "y" },
    members(3),
    waits("a"),
    waits("b"),
    { kind: "channelOpened", ...channel },
    invoiceFails,
  );
  assert.deepEqual(
    lanes.all.map(({ name }) => name),
    ["invoices", "payments", "a", "b", "Oldest key", "etcd", "x", "y", "proxy", "probes"],
  );
  assert.deepEqual(spansOf(lanes, "x"), ["0– none frozen"]);
});

test("a node's lane follows its key too, and marks the end of each process", () => {
  const lanes = lanesOf(
    ...[leads("a"), waits("b"), 1, waits("c"), 2, { kind: "resigned", node: "a" } as const],
    ...[
      3,
      { kind: "exited", node: "a", code: 0 } as const,
      4,
      { kind: "killed", node: "b" } as const,
    ],
  );
  assert.deepEqual(spansOf(lanes, "a"), [
    "0–2 leads leader",
    "2–3 keyless acts as leader, no key",
    "3– dead",
  ]);
  assert.deepEqual(spansOf(lanes, "b"), ["0–4 waits standby", "4– dead"]);
  assert.deepEqual(
    ["a", "b", "c"].map((name) => laneOf(lanes, name).marks),
    [[{ atMs: 3, isSuccess: false }], [{ atMs: 4, isSuccess: false }], []],
  );
});

test("only an invoice that gets through leaves a mark", () => {
  const { marks } = laneOf(lanesOf(1, invoiceAdded, 2, invoiceFails), "invoices");
  assert.deepEqual(marks, [{ atMs: 1, isSuccess: true }]);
});

test("the lane of the first key shows its owner while etcd runs", () => {
  const lanes = lanesOf(etcdStarts, 1, waits("a"), 2, waits("b"), 3, expires("a"), 4, etcdStops);
  assert.deepEqual(spansOf(lanes, "Oldest key"), [
    "0–1 none no key",
    "1–3 first a",
    "3–4 first b",
    "4– none etcd is down",
  ]);
});

test("the lanes of members, proxy and probes follow the majority, the target and the ready nodes", () => {
  const lanes = lanesOf(
    ...[members(3), { kind: "proxyStarted", endpoint: "" } as const, ready("b", true)],
    ...[1, cut("*:etcd-1"), { kind: "proxyTurned", from: null, to: "a", why: "" } as const],
    ...[ready("a", true), 2, ready("a", false), ready("b", false)],
  );
  assert.deepEqual(spansOf(lanes, "etcd"), [
    "0–1 majority leader: etcd-1, term 2, 3 of 3 up",
    "1– minority election",
  ]);
  assert.deepEqual(spansOf(lanes, "proxy"), ["0–1 none no backend", "1– proxy to a"]);
  assert.deepEqual(spansOf(lanes, "probes"), [
    "0–1 ready ready: b",
    "1–2 danger ready: a, b",
    "2– none ready: none",
  ]);
  assert.deepEqual(lanesOf(cut("a:etcd")).all, []);
});

test("two leaders and no leader are incidents, each with its own end", () => {
  const opens = (window: "overlap" | "noLeader" | "leaderWithoutKey") =>
    ({ kind: "windowOpened", window, nodes: [] }) as const;
  const closes = { ...opens("overlap"), kind: "windowClosed", durationMs: 1 } as const;
  const script = [
    1,
    opens("overlap"),
    opens("leaderWithoutKey"),
    2,
    closes,
    3,
    opens("overlap"),
    4,
    opens("noLeader"),
    5,
    closes,
  ];
  assert.deepEqual(
    lanesOf(closes, ...script).incidents.map((one) => `${one.window} ${range(one)}`),
    ["overlap 1–2", "overlap 3–5", "noLeader 4–"],
  );
  const state = stateAfter(leads("a"), ...script);
  const joinedLate = new Lanes(state, 9);
  assert.deepEqual(joinedLate.incidents, [{ window: "noLeader", fromMs: 4, toMs: undefined }]);
  assert.deepEqual(
    [spansOf(joinedLate, "a"), spansOf(new Lanes(state), "a")],
    [["9– leads leader"], ["0– leads leader"]],
  );
});

test("a leader's span is split wherever an outage overlaps it", () => {
  const split = (span: LaneSpan, ...outages: readonly (readonly [number, number?])[]) =>
    withOutages(
      [span],
      outages.map(([failedMs, toMs]) => buildOutage(failedMs, toMs)),
    )
      .map((part) => `${range(part)} ${part.appearance}`)
      .join(", ");
  const span = spanOf(10, 20);
  assert.equal(split(span, [5, 10], [20, 25]), "10–20 leads");
  assert.equal(split(span, [10, 20]), "10–20 failing");
  assert.equal(
    split(span, [5, 12], [14, 15], [18, 25]),
    "10–12 failing, 12–14 leads, 14–15 failing, 15–18 leads, 18–20 failing",
  );
  assert.equal(
    split(spanOf(10), [12, 14], [16]),
    "10–12 leads, 12–14 failing, 14–16 leads, 16– failing",
  );
  assert.equal(split(spanOf(10), [12, 14]), "10–12 leads, 12–14 failing, 14– leads");
  assert.equal(split(spanOf(10, 20, "waits"), [5]), "10–20 waits");
});

test("a span is drawn when it touches the view, unless it is thin and within four pixels of the last", () => {
  const view = { fromMs: 100, toMs: 200, msPerPixel: 2 };
  const shown = (starts: readonly number[], keyless: readonly number[] = []) =>
    visibleSpans(
      starts.map((fromMs, at) =>
        spanOf(fromMs, starts[at + 1], keyless.includes(fromMs) ? "keyless" : "waits"),
      ),
      view,
    ).map(({ fromMs }) => fromMs);
  assert.deepEqual(shown([0, 50, 100, 200, 201]), [50, 100, 200]);
  assert.deepEqual(shown([110, 111, 117, 118, 119, 127]), [110, 118, 119, 127]);
  assert.deepEqual(
    shown([110, 111, 112, 118, 119, 120], [111, 112, 118, 119]),
    [110, 111, 119, 120],
  );
  assert.deepEqual(visibleSpans([spanOf(0, 99)], view), []);
});

test("moments in the view are drawn when they are four pixels apart", () => {
  const view = { fromMs: 100, toMs: 200, msPerPixel: 2 };
  assert.deepEqual(visibleItems([99, 100, 107, 108, 115, 200, 300], Number, view), [100, 108, 200]);
});

test("a payment that is tried again has an entry for each try", () => {
  const ended = { kind: "paymentEnded", payment: "ab", isSettled: false } as const;
  const routed = {
    kind: "paymentRouted",
    payment: "ab",
    route: ["lnd", "bob"],
    satoshis: 5,
    feeMsat: 7,
  } as const;
  const { payments } = lanesOf(
    1,
    sent,
    2,
    ended,
    3,
    ended,
    4,
    sent,
    { ...sent, payment: "cd" },
    routed,
  );
  assert.deepEqual(
    payments.map((one) => [range(one), one.feeMsat, one.isSettled]),
    [
      ["1–2", 0, false],
      ["4–", 7, false],
      ["4–", 0, false],
    ],
  );
  const [failed = assert.fail()] = payments;
  assert.deepEqual(
    [
      paymentStatus(failed, 1),
      paymentStatus(failed, 2),
      paymentStatus({ ...failed, isSettled: true }, 2),
    ],
    ["in flight", "failed", "settled"],
  );
  assert.equal(describePayment({ ...failed, from: "carol" }), "5 from carol to bob");
  assert.equal(describePayment({ ...failed, from: "lnd-12" }), "−5 to bob");
  assert.equal(describePayment({ ...failed, from: "lnd-1", to: "lnd" }), "5 to itself");
});

test("a held payment rests in the last channel of its route that has money locked", () => {
  const [payment = assert.fail()] = lanesOf(sent).payments;
  const held = { ...payment, route: ["lnd", "bob", "carol"] };
  const locked = (from: string, to: string) => ({ ...channel, from, to, inFlight: 1 });
  const resting = (from: string, to: string) => ({ from, to, fraction: 0.5 });
  assert.deepEqual(
    locatePayment(held, [locked("lnd", "bob"), locked("carol", "bob")], 900, 100),
    resting("bob", "carol"),
  );
  assert.deepEqual(
    locatePayment(held, [locked("bob", "dave"), locked("carol", "dave")], 900, 100),
    resting("lnd", "bob"),
  );
  assert.equal(locatePayment({ ...held, toMs: 1 }, [], 1, 100), undefined);
});

test("a channel is seen from the end that is asked for, and a row of one has no second channel", () => {
  assert.deepEqual(viewChannel(channel, "bob"), {
    channel,
    near: "bob",
    far: "lnd",
    nearBalance: 3,
    farBalance: 5,
  });
  const rows = channelRows([channel, { ...channel, from: "bob", to: "carol" }], 1);
  assert.deepEqual(
    rows.map((row) => row.map(({ far }) => far)),
    [["bob"], ["carol"]],
  );
});

test("an outage does not make a leader of a node that serves without an election", () => {
  const [span] = withOutages([{ ...spanOf(10, 20), caption: "serving" }], [buildOutage(10, 20)]);
  assert.equal(span?.caption, "invoices failing");
});

test("a lane shows the wait for a password, but not an automatic unlock", () => {
  const enters = (state: "LOCKED" | "UNLOCKED") => ({ kind: "state", node: "a", state }) as const;
  const listSpans = (...rest: Script) =>
    spansOf(lanesOf({ kind: "nodeStarted", node: "a" }, 1, enters("LOCKED"), ...rest), "a");
  assert.deepEqual(listSpans(), ["0–1 runs starting", "1– runs locked"]);
  assert.equal(listSpans(9000, enters("UNLOCKED"))?.[1], "1–9000 runs locked");
  assert.deepEqual(listSpans(500, enters("UNLOCKED")), ["0– runs starting"]);
});
