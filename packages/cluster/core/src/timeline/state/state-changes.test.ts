import assert from "node:assert/strict";
import { test } from "node:test";
import type { EventBody, TimelineEvent } from "../timeline-event.ts";
import { initialState, nextState, placeOf } from "./cluster-state.ts";
import { HarmMeter, worstHarm } from "./harm.ts";
import { leadingMember } from "./member-state.ts";
import { measureService } from "./service-meter.ts";
import { StateHistory } from "./state-history.ts";

/** Events a second apart, from 0 on. */
const placed = (bodies: readonly EventBody[]): TimelineEvent[] =>
  bodies.map((body, index) => ({ ...body, seq: index + 1, atMs: index * 1000, unixMs: 0 }));
const after = (...bodies: readonly EventBody[]) => placed(bodies).reduce(nextState, initialState());
const key = (
  kind: "campaigning" | "queued" | "elected" | "leaseExpired",
  node: string,
  lease = node,
) => ({
  kind,
  node,
  lease,
});
const serves = (node: string): EventBody => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const ready = (node: string, isReady = true): EventBody => ({
  kind: "readinessChanged",
  node,
  isReady,
});

test("before any event nothing runs; a node's life ends as stopped, exited or killed", () => {
  const { seq, isEtcdRunning, hasQueuedEvents, nodes } = initialState(["a"]);
  const off = {
    name: "a",
    state: null,
    isElected: false,
    isPaused: false,
    lease: null,
    exit: null,
  };
  assert.deepEqual([seq, isEtcdRunning, hasQueuedEvents], [0, false, false]);
  assert.deepEqual(nodes, [{ ...off, status: "stopped" }]);
  const started = { kind: "nodeStarted", node: "a", member: "etcd-2" } as const;
  const exited = { kind: "exited", node: "a", code: 1 } as const;
  const known = { ...off, member: "etcd-2", hasLostKey: false, hasFailedCheck: false };
  const cases: readonly (readonly [readonly EventBody[], object])[] = [
    [[], { status: "running", state: "WAITING_TO_START" }],
    [[{ ...exited, message: "m" }], { status: "exited", exit: { code: 1, message: "m" } }],
    [[{ kind: "stopping", node: "a" }, exited], { status: "stopped", exit: { code: 1 } }],
    [
      [
        { kind: "paused", node: "a" },
        { kind: "killed", node: "a" },
      ],
      { status: "killed" },
    ],
  ];
  for (const [events, node] of cases) {
    assert.deepEqual(after(started, ...events).nodes, [{ ...known, ...node }]);
  }
});

test("keys queue as etcd reports them, and in old recordings as nodes campaign", () => {
  const campaigns = [key("campaigning", "a"), key("campaigning", "b")];
  const placesAfter = (...events: readonly EventBody[]) => {
    const state = after(...events);
    return state.nodes.map((node) => `${placeOf(node, state)}${node.hasLostKey ? " lost" : ""}`);
  };
  assert.deepEqual(placesAfter(...campaigns), ["1", "2"]);
  assert.deepEqual(placesAfter(key("queued", "b"), ...campaigns), ["0", "1"]);
  assert.deepEqual(placesAfter(...campaigns, key("queued", "b"), key("queued", "a")), ["2", "1"]);
  assert.deepEqual(placesAfter(...campaigns, { kind: "resigned", node: "a" }), ["0", "1"]);
  const expired = [...campaigns, key("leaseExpired", "a")];
  assert.deepEqual(placesAfter(...expired), ["0 lost", "1"]);
  assert.deepEqual(placesAfter(...expired, key("campaigning", "a", "c")), ["2", "1"]);
});

test("of two members that claim to lead, the newer term wins, unless that member is frozen", () => {
  const leads = (member: string, term: number): EventBody[] => [
    { kind: "memberStarted", member, endpoint: "" },
    { kind: "memberFollows", member, leader: member, term },
  ];
  const both = [...leads("x", 2), ...leads("y", 3)];
  const leaderAfter = (...kinds: readonly ("memberPaused" | "memberResumed" | "memberStopped")[]) =>
    leadingMember(after(...both, ...kinds.map((kind) => ({ kind, member: "y" }))).members)?.name;
  assert.deepEqual(
    [leaderAfter(), leaderAfter("memberPaused"), leaderAfter("memberPaused", "memberResumed")],
    ["y", "x", "y"],
  );
  assert.deepEqual(after(...leads("x", 2), { kind: "memberStopped", member: "x" }).members, [
    { name: "x", isRunning: false, isPaused: false, leader: null, term: 2 },
  ]);
  assert.deepEqual(after({ kind: "memberStarted", member: "x", endpoint: "" }).members, [
    { name: "x", isRunning: true, isPaused: false, leader: null, term: 0 },
  ]);
});

test("payments are listed until they end, channels until they are closed, nodes while they are ready", () => {
  const payment = (name: string) => ({ payment: name, from: "a", to: "b", satoshis: 1 });
  const channel = (channelPoint: string, status: "open" | "closing" | "closed") => ({
    channelPoint,
    status,
    from: "a",
    to: "b",
    capacity: 9,
    fromBalance: 5,
    toBalance: 3,
    inFlight: 1,
  });
  const state = after(
    ...["p", "q"].map((name) => ({ kind: "paymentSent", ...payment(name) }) as const),
    { kind: "paymentEnded", payment: "p", isSettled: true },
    ...["x", "y", "z"].map(
      (name) => ({ kind: "channelOpened", ...channel(name, "open") }) as const,
    ),
    { kind: "channelChanged", ...channel("x", "closing") },
    { kind: "channelChanged", ...channel("y", "closed") },
    ...[ready("a"), ready("b"), ready("a", false)],
  );
  assert.deepEqual(state.payments, [payment("q")]);
  assert.deepEqual(state.channels, [channel("x", "closing"), channel("z", "open")]);
  assert.deepEqual(state.ready, ["b"]);
});

test("a moment includes the events at that time, around every checkpoint", () => {
  const events = placed(Array.from({ length: 401 }, () => serves("a")));
  const history = new StateHistory(events, ["z"]);
  for (const count of [0, 1, 199, 200, 201, 400, 401])
    assert.equal(history.after(count).seq, count);
  assert.deepEqual([history.at(999).seq, history.at(1000).seq], [1, 2]);
  assert.equal(history.last.nodes[0]?.name, "z");
});

const leader = [key("campaigning", "a"), serves("a")];
function meterOf(...bodies: readonly EventBody[]): HarmMeter {
  const meter = new HarmMeter();
  for (const event of placed(bodies)) meter.add(event);
  return meter;
}

test("traffic is wrong when it goes to a node that is down, frozen, waiting or not first", () => {
  const proxy = (to: string | null): EventBody => ({
    kind: "proxyTurned",
    from: null,
    to,
    why: "",
  });
  const second = [key("campaigning", "b"), serves("b")];
  const cases: readonly (readonly [readonly EventBody[], boolean])[] = [
    [[...second, ready("a")], true],
    [[...second, ready("b")], false],
    [[ready("a"), { kind: "paused", node: "a" }], false],
    [[ready("a"), { kind: "killed", node: "a" }], false],
    [[ready("a"), key("leaseExpired", "a")], false],
    [[...second, ready("b"), proxy("a")], true],
    [[...second, ready("b"), proxy(null)], true],
    [[...second, proxy("b")], false],
    [[{ kind: "windowOpened", window: "noLeader", nodes: [] }], false],
  ];
  for (const [events, isHealthy] of cases) {
    assert.equal(meterOf(...leader, ...events).isHealthy, isHealthy, JSON.stringify(events));
  }
});

test("harm is the longest period of each kind, and endless once an open one has lasted long enough", () => {
  const window = { window: "overlap", nodes: ["a", "b"] } as const;
  const opened = { kind: "windowOpened", ...window } as const;
  const closed = { kind: "windowClosed", ...window, durationMs: 0 } as const;
  const meter = meterOf(opened, serves("a"), closed, serves("a"), opened);
  const none = { noInvoiceMs: 0, twoLeadersMs: 0, wrongTrafficMs: 0 };
  assert.deepEqual(meter.harm(5000, 2000), { ...none, twoLeadersMs: 2000 });
  assert.equal(meter.harm(7000, 3001).twoLeadersMs, 3000);
  assert.equal(meter.harm(7000, 3000).twoLeadersMs, Number.POSITIVE_INFINITY);
  const misled = meterOf(serves("a"), ready("a"), ready("a", false)).harm(9000, 1);
  assert.deepEqual(worstHarm([{ harm: misled }, { harm: meter.harm(5000, 2000) }]), {
    noInvoiceMs: 0,
    twoLeadersMs: 2000,
    wrongTrafficMs: 1000,
  });
});

const added: EventBody = { kind: "invoiceAdded", target: "a" };
const failed = { kind: "invoiceFailed", target: "a", reason: "" } as const;

test("a customer is in an outage from its first failure until just before the next success", () => {
  const meter = measureService(placed([added, failed, failed, added, failed]));
  assert.deepEqual(
    [999, 1000, 2999, 3000, 4000].map((atMs) => meter.at(atMs)?.fromMs),
    [undefined, 0, 0, undefined, 3000],
  );
  const endsUntil = (atMs: number) => meter.until(atMs).map(({ toMs }) => toMs);
  assert.deepEqual([999, 2999, 3000].map(endsUntil), [[], [undefined], [3000]]);
  assert.deepEqual([meter.longestMs(4000), meter.longestMs(9000)], [3000, 6000]);
  assert.equal(measureService(placed([added])).longestMs(9000), 0);
});

test("a new cluster has 20 s to serve its first invoice, but none for a dry run", () => {
  const outagesOf = (...events: readonly EventBody[]) =>
    measureService(placed(events)).outages.map(({ fromMs }) => fromMs);
  assert.deepEqual(outagesOf(...Array(20).fill(failed)), []);
  assert.deepEqual(outagesOf(...Array(21).fill(failed)), [0]);
  assert.deepEqual(outagesOf({ ...failed, isDryRun: true }), [0]);
});
