import assert from "node:assert/strict";
import { test } from "node:test";
import { measureService } from "@leaderlab/cluster-core/state";
import { draw } from "../../testing/draw.ts";
import {
  buildTimeline,
  cut,
  type EventInput,
  etcdStarts,
  etcdStops,
  expires,
  leads,
  members,
  type Script,
  waits,
} from "../../testing/timelines.ts";
import { Lanes, listOwnOutages, type TimelineLane, withOutages } from "../../view/lanes.ts";
import type { DrawingInput } from "./drawing-input.ts";
import { listLessonLanes } from "./lesson-lanes.ts";
import { describeDrawing } from "./view-drawing.ts";

const added = (target: string): EventInput => ({ kind: "invoiceAdded", target });
const failed = (target: string, hungMs = 0): EventInput => ({
  kind: "invoiceFailed",
  target,
  reason: "",
  hungMs,
});
const ready = (node: string): EventInput => ({ kind: "readinessChanged", node, isReady: true });
const turned = (to: string): EventInput => ({ kind: "proxyTurned", from: null, to, why: "" });

const roundRobin: Script = [
  leads("lnd-1"),
  waits("lnd-2"),
  waits("lnd-3"),
  ["lnd-1", "lnd-2", "lnd-3"].map(ready),
  1000,
  added("lnd-1"),
  2000,
  failed("lnd-2"),
  3000,
  failed("lnd-3"),
];

/** The old leader's request hangs, and only fails after the proxy has turned to the new one. */
const failover: Script = [
  leads("lnd-1"),
  turned("lnd-1"),
  1000,
  added("proxy"),
  2000,
  failed("proxy"),
  3000,
  expires("lnd-1"),
  leads("lnd-2"),
  turned("lnd-2"),
  4000,
  failed("proxy", 1500),
];

function listRoles(script: Script): readonly string[] {
  return draw(script).rows.map(({ box }) => box.text);
}

function buildLanes(script: Script) {
  const events = buildTimeline(etcdStarts, ...script);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  return { events, lanes: lanes.all, outages: measureService(events).outages };
}

function describeLane({ name, spans }: TimelineLane): string {
  const lasting = spans.filter(({ fromMs, toMs }) => fromMs !== toMs);
  return `${name}: ${lasting.map(({ fromMs, caption }) => `${fromMs} ${caption}`).join("; ")}`;
}

function describeNodeLane(script: Script, node: string): string | undefined {
  const { lanes, outages } = buildLanes(script);
  const lane = lanes.find(({ name }) => name === node);
  if (lane === undefined) return undefined;
  return describeLane({
    ...lane,
    spans: [...withOutages(lane.spans, listOwnOutages(lane, outages))],
  });
}

test("a leader is not failing because standbys reject their share of the requests", () => {
  assert.deepEqual(listRoles(roundRobin), ["Leader", "Standby", "Standby"]);
  assert.equal(draw(roundRobin).clients?.text, "2 of 3 fail");
  assert.equal(describeNodeLane(roundRobin, "lnd-1"), "lnd-1: 0 leader");
});

test("a new leader is failing only once a request that was sent to it fails", () => {
  assert.equal(listRoles(failover)[1], "Leader");
  assert.equal(describeNodeLane(failover, "lnd-2"), "lnd-2: 3000 leader");
  assert.match(describeNodeLane(failover, "lnd-1") ?? "", /2000 leader, invoices failing/);
  const later = [...failover, 5000, failed("proxy")];
  assert.equal(listRoles(later)[1], "Leader, invoices failing");
  assert.equal(
    describeNodeLane(later, "lnd-2"),
    "lnd-2: 3000 leader; 5000 leader, invoices failing",
  );
});

test("a leader without etcd does not look healthy, even if nobody sends it requests", () => {
  for (const script of [
    [leads("lnd-1"), etcdStops],
    [leads("lnd-1"), cut("lnd-1:etcd")],
  ])
    assert.deepEqual(listRoles(script), ["Leader, no etcd"]);
});

test("a restarted node has its own key and the stale one, each with its place in line", () => {
  const again = ["campaigning", "queued"] as const;
  const { rows } = draw([
    leads("lnd-1"),
    waits("lnd-2"),
    again.map((kind) => ({ kind, node: "lnd-2", lease: "new" })),
  ]);
  assert.deepEqual(
    rows[1]?.keys.map(({ place, states }) => `${place} ${states}`),
    ["3 queued", "2 queued,stale"],
  );
});

test("a large cluster has rows for the nodes that the lesson names", () => {
  const names = Array.from({ length: 9 }, (_value, index) => `lnd-${index + 2}`);
  const script = [leads("lnd-1"), ...names.map((name) => waits(name))];
  const { rows, others } = draw(script, { parts: ["lnd-9.key"] });
  assert.deepEqual(
    rows.map(({ box }) => box.shows),
    ["lnd-1", "lnd-2", "lnd-9"],
  );
  assert.equal(others, "and 7 more, on standby");
});

test("probes, requests and wallet states are withheld while the reader is guessing", () => {
  const describe = (isGuessing: boolean) =>
    describeDrawing(draw(roundRobin, { parts: ["lnd-2.probe"], isGuessing })).join("\n");
  assert.match(
    describe(false),
    /lnd-2: Standby\. WAITING_TO_START\. Probe: ready\. Requests: failing/,
  );
  assert.doesNotMatch(describe(true), /WAITING|ready|fail|served/);
});

test("a lesson's timeline has only the lanes that it names, and shows when etcd was away", () => {
  const script = [leads("lnd-1"), waits("lnd-2"), added("lnd-1"), 10, etcdStops, 20, etcdStarts];
  const lanes = listLessonLanes({
    ...buildLanes(script),
    mechanism: undefined,
    untilMs: 30,
    parts: ["etcd", "lnd-1.lease"],
    maxCountdowns: 2,
  });
  assert.deepEqual(lanes.map(describeLane), [
    "etcd: 0 up; 10 down; 20 up",
    "lnd-1: 0 leader; 10 leader, no etcd; 20 leader",
  ]);
});

test("a node's wallet state is drawn only in a lesson that is about it", () => {
  const listWallets = (part: string) =>
    draw(roundRobin, { parts: [part] }).rows.map(({ wallet }) => wallet?.states[0]);
  assert.deepEqual(listWallets("lnd-2"), [undefined, undefined, undefined]);
  assert.deepEqual(listWallets("lnd-2.wallet"), [
    "serverActive",
    "waitingToStart",
    "waitingToStart",
  ]);
});

test("the lanes keep the probes' results from a reader who is guessing", () => {
  const listNames = (isGuessing: boolean) =>
    listLessonLanes({
      ...buildLanes(roundRobin),
      mechanism: undefined,
      untilMs: 3000,
      parts: ["lnd-1", "lnd-2.probe"],
      isGuessing,
      maxCountdowns: 0,
    }).map(({ name }) => name);
  assert.deepEqual(listNames(false), ["lnd-1", "probes"]);
  assert.deepEqual(listNames(true), ["lnd-1"]);
});

test("a payment's lane is withheld while the reader is guessing", () => {
  const sent = { kind: "paymentSent", payment: "", from: "lnd-1", to: "bob", satoshis: 1 } as const;
  const input = { ...buildLanes([leads("lnd-1"), sent]), mechanism: undefined, untilMs: 0 };
  const listKinds = (isGuessing: boolean) =>
    listLessonLanes({ ...input, parts: [], isGuessing, maxCountdowns: 0 }).map(({ kind }) => kind);
  assert.deepEqual([listKinds(false), listKinds(true)], [["payments"], []]);
});

test("time in which nobody sent invoice requests is marked as not measured", () => {
  const dryRun = { kind: "invoiceAdded", target: "lnd-1", isDryRun: true } as const;
  const paused = { kind: "invoicesPaused" } as const;
  const { lanes } = buildLanes([10, dryRun, 20, paused, 30, dryRun, 40, paused]);
  assert.deepEqual(
    lanes[0]?.spans.map(({ fromMs, toMs = "", caption }) => `${fromMs}–${toMs} ${caption}`),
    ["0–10 not measured", "20–30 not measured", "40– not measured"],
  );
});

test("a leader that is still backing off can't write, although etcd is back", () => {
  const participants = [
    { name: "lnd-1", connection: { state: "backoff" }, keepAlives: [], watches: [] },
  ];
  const mechanism = { participants, queue: [] } as unknown as DrawingInput["mechanism"];
  const [row] = draw([leads("lnd-1")], { mechanism, parts: ["database"] }).rows;
  assert.deepEqual([row?.box.text, row?.write?.text], ["Leader, no etcd", "cut off"]);
});

test("a leader that still reaches its member is not said to have no etcd", () => {
  const script = [members(3), leads("lnd-1", "etcd-2"), 10, cut("*:etcd-2")];
  assert.deepEqual(listRoles(script), ["Leader, no quorum"]);
  const input = { ...buildLanes(script), mechanism: undefined, untilMs: 30, maxCountdowns: 0 };
  assert.deepEqual(listLessonLanes({ ...input, parts: ["lnd-1"] }).map(describeLane), [
    "lnd-1: 0 leader; 10 leader, no quorum",
  ]);
});

test("beside etcd's members, a lease says whose it is, and is drawn only if it is named", () => {
  const listKeys = (part: string) =>
    draw([members(3), leads("lnd-1", "etcd-2")], { parts: [part] }).rows[0]?.keys.map(
      ({ text }) => text,
    );
  assert.deepEqual([listKeys("lnd-1.lease"), listKeys("etcd-2")], [["lnd-1's lease"], []]);
});

test("requests to a killed node do not arrive, even while the reader is guessing", () => {
  const script: Script = [leads("lnd-1"), turned("lnd-1"), { kind: "killed", node: "lnd-1" }];
  assert.deepEqual(draw(script, { isGuessing: true }).rows[0]?.request?.states, [
    "failed",
    "broken",
  ]);
});

const splitBrain: Script = [leads("lnd-1"), expires("lnd-1"), leads("lnd-2"), waits("lnd-3")];
const onPostgres: EventInput = { kind: "postgresStarted", dsn: "" };

/** Returns the database's state, followed by each node's access. */
function listWrites(script: Script, fence = false) {
  const { database, rows } = draw(script, {}, fence);
  return [database?.states[0], ...rows.map(({ write }) => write?.states[0])];
}

test("in a split brain both leaders can write, unless the fence admits only the newer one", () => {
  assert.deepEqual(listWrites(splitBrain), ["contested", "writing", "writing", undefined]);
  assert.deepEqual(listWrites(splitBrain, true), ["owned", "fenced", "writing", undefined]);
});

test("the fence admits an old leader until its successor has opened the database", () => {
  const script = [leads("lnd-1"), waits("lnd-2"), expires("lnd-1")];
  assert.deepEqual(listWrites(script, true), ["owned", "writing", undefined]);
});

test("a write that landed stays in view until its node exits, and a refusal until it restarts", () => {
  const node = "lnd-1";
  for (const [event, outcome] of [
    [{ kind: "deposedWrite", node, lease: "1" }, "landed"],
    [{ kind: "fenced", node }, "refused"],
  ] as const) {
    const script: Script = [...splitBrain, event];
    assert.match(listWrites(script)[1] ?? "", new RegExp(`^${outcome}`));
    const exited: Script = [...script, { kind: "exited", node, code: 0 }];
    assert.equal(listWrites(exited)[1], outcome === "refused" ? outcome : undefined);
    assert.equal(listWrites([...exited, waits(node)])[1], undefined);
  }
});

test("a partition from etcd blocks writes only if the database is in etcd", () => {
  const script = [leads("lnd-1"), cut("lnd-1:etcd")];
  assert.equal(listWrites(script)[1], "blocked");
  assert.equal(listWrites(script, true)[1], "writing", "a fenced database is never in etcd");
  assert.equal(listWrites([onPostgres, ...script])[1], "writing");
  assert.equal(listWrites([onPostgres, ...script, { kind: "postgresStopped" }])[1], "blocked");
  assert.match(draw([onPostgres, ...script]).database?.subtitle ?? "", /Postgres/);
});

test("without a proxy, traffic goes to exactly the nodes that are ready", () => {
  const listRoutes = (script: Script) =>
    draw(script).rows.map(({ probe, request }) => `${probe?.states} ${request !== undefined}`);
  assert.deepEqual(listRoutes(splitBrain), ["passes true", "passes true", "fails false"]);
  assert.equal(listRoutes([...splitBrain, { kind: "paused", node: "lnd-1" }])[0], "fails false");
  assert.equal(listRoutes(roundRobin)[2], "passes true");
});

test("a lesson hides the clients, the probes, etcd and the database unless it names them", () => {
  const listParts = (parts?: string[]) => {
    const { clients, rows, etcd, database } = draw(failover, parts && { parts });
    return [clients, rows[0]?.probe, etcd, database].map(Boolean);
  };
  assert.deepEqual(listParts(), [true, true, true, true]);
  assert.deepEqual(listParts(["lnd-1"]), [false, false, false, false]);
  assert.deepEqual(listParts(["database"]), [false, false, false, true]);
});

test("a retry shows the app's invoices and the record of payments, without leases", () => {
  const pay = (from: string, payment: string, isSettled: boolean): EventInput[] => [
    { kind: "paymentSent", payment, from, to: "bob", satoshis: 5 },
    { kind: "paymentEnded", payment, isSettled },
  ];
  const retry = (hash: string, isGuessing = false) => {
    const script: Script = [
      leads("lnd-1"),
      pay("lnd-1", "a", true),
      { kind: "killed", node: "lnd-1" },
      expires("lnd-1"),
      leads("lnd-2"),
      pay("lnd-2", hash, hash !== "a"),
    ];
    return describeDrawing(draw(script, { parts: ["app", "database"], isGuessing })).join(" ");
  };
  assert.match(
    retry("b"),
    /invoice A: no answer.*invoice B: paid.*invoice A: 5 sat.*invoice B: 5 sat.*got 10 sat/,
  );
  assert.match(retry("a"), /invoice A: no answer.*invoice A: already paid.*got 5 sat/);
  assert.doesNotMatch(retry("b"), /lease|key/i);
  assert.doesNotMatch(retry("b", true), /\d sat/);
});

test("the database falls back to a frozen leader's copy of the channel only after a late write", () => {
  const paid = (toBalance: number): EventInput => ({
    kind: "channelChanged",
    channelPoint: "a:0",
    status: "open",
    from: "lnd",
    to: "alice",
    capacity: 10,
    fromBalance: 10 - toBalance,
    toBalance,
    inFlight: 0,
  });
  const woken: Script = [
    leads("lnd-1"),
    paid(5),
    { kind: "paused", node: "lnd-1" },
    paid(8),
    { kind: "resumed", node: "lnd-1" },
  ];
  const describeStores = (script: Script) =>
    describeDrawing(draw(script, { parts: ["channel", "database"] })).slice(-3);
  assert.deepEqual(describeStores(woken), [
    "Database: shared by all nodes. in etcd. alice has 8 sat.",
    "Channel: open.",
    "alice: agrees. alice has 8 sat.",
  ]);
  assert.deepEqual(
    describeStores([
      ...woken,
      { kind: "deposedWrite", node: "lnd-1", lease: "1" },
      { kind: "channelClosed", by: "alice", isForced: true },
    ]),
    [
      "Database: overwritten by lnd-1. in etcd. alice has 5 sat.",
      "Channel: force closed.",
      "alice: disagrees. alice has 8 sat.",
    ],
  );
});

test("behind a proxy too, the diagram shows the probe results that the timeline shows", () => {
  const { rows } = draw([
    leads("lnd-1"),
    ready("lnd-1"),
    { kind: "killed", node: "lnd-1" },
    leads("lnd-2"),
    turned("lnd-2"),
  ]);
  assert.deepEqual(
    rows.map(({ probe }) => probe?.text),
    ["still ready", "not ready"],
  );
});

test("a deleted key's lease is called expired only if it ran out", () => {
  const lost = { kind: "leaseExpired", node: "lnd-1", lease: "lnd-1" } as const;
  const describe = (...script: Script) =>
    draw([leads("lnd-1"), ...script]).rows[0]?.keys[0]?.lease.text;
  assert.equal(describe(lost), "lease expired");
  assert.equal(
    describe({ ...lost, removedBy: "watchdog" }, { ...lost, lease: "older" }),
    "lease revoked",
  );
  assert.equal(describe({ ...lost, removedBy: "revokeLease" }), "lease revoked");
  assert.equal(describe({ ...lost, removedBy: "deleteKey" }), "");
});
