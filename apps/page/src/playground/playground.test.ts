import assert from "node:assert/strict";
import { test } from "node:test";
import { measureService, StateHistory } from "@leaderlab/cluster-core/state";
import {
  buildTimeline,
  cut,
  elected,
  etcdStarts,
  etcdStops,
  expires,
  invoiceAdded,
  invoiceFails,
  leads,
  members,
  type Script,
  waits,
} from "../testing/timelines.ts";
import { buildHeadline } from "../view/headline.ts";
import { Lanes } from "../view/lanes.ts";
import { storyLine } from "../view/story.ts";
import { findFailover, listFailureCaptions } from "./failover-story.ts";
import { chooseStripTime, placeBadges, viewLeaderSpans } from "./strip-layout.ts";
import { type PlaygroundFacts, tellPlayground } from "./tell-playground.ts";

const node = "lnd-1";
const serves = { kind: "state", node: "lnd-2", state: "SERVER_ACTIVE" } as const;
const takeover: Script = [12_800, expires(node), elected("lnd-2"), 13_600, serves];
const crash: Script = [{ kind: "killed", node }, 10_200, invoiceFails];
const failover: Script = [...crash, ...takeover, 14_200, invoiceAdded];

/** Tells a run whose last good invoice is at 9.2 s, and whose script starts at 10 s. */
function tell(script: Script, atMs = 20_000, changes: Partial<PlaygroundFacts> = {}) {
  const events = buildTimeline(
    etcdStarts,
    leads(node),
    waits("lnd-2"),
    9200,
    invoiceAdded,
    10_000,
    ...script,
  );
  const state = new StateHistory(events).at(atMs);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  const actions = events
    .flatMap((event) => storyLine(event, state) ?? [])
    .filter(({ isAction, event }) => isAction && event.kind !== "nodeStarted");
  const story = findFailover(
    { events, actions, lanes, outages: measureService(events).outages },
    atMs,
  );
  const { title, detail } = tellPlayground({
    status: buildHeadline(state, atMs, new StateHistory()),
    state,
    story,
    ttlMs: 3000,
    isUntouched: actions.length === 0,
    isOffline: false,
    lastAction: { verb: "kill", on: node },
    ...changes,
  });
  return { story, title, detail, lanes: lanes.all };
}

test("the headline grows from the cause to its effects as they happen", () => {
  assert.equal(tell([]).title, "Two lnd nodes share one wallet. Only one may be active.");
  assert.deepEqual(
    [11_000, 13_000, 14_000].map((atMs) => tell(failover, atMs).title),
    [
      "You killed lnd-1.",
      "You killed lnd-1, so its lease expired.",
      "You killed lnd-1, so its lease expired and lnd-2 took over.",
    ],
  );
  assert.match(tell(failover, 20_000, { lastAction: undefined }).title, /^lnd-1 was killed, so/);
});

test("the steps count from the fault, and downtime from the last success", () => {
  const { story, detail } = tell(failover);
  assert.deepEqual(
    story?.steps.slice(1).map((step) => step.detail),
    ["2.8 s after the kill", "3.6 s after the kill"],
  );
  assert.equal(
    story && listFailureCaptions(story)[0],
    "downtime: 5.0 s, from one successful invoice to the next",
  );
  assert.match(detail, /^Downtime: 5\.0 s\. With lnd’s default lease of 90\ss/);
  assert.match(tell(failover, 11_500).detail, /^Downtime: 2\.3 s/);
  assert.doesNotMatch(tell(failover, 20_000, { ttlMs: 90_000 }).detail, /default/);
});

test("an outage that has not ended is counted so far", () => {
  const { story } = tell(crash);
  assert.equal(story && listFailureCaptions(story)[0], "downtime: 10.8 s so far");
});

test("a fault is not told as a failover if another node served already, or had to be started", () => {
  const splitBrain: Script = [expires("lnd-2"), elected("lnd-2"), serves, 10_100];
  assert.equal(tell([...splitBrain, ...crash]).title, "lnd-2 is acting as leader without a key.");
  const lateStart: Script = [{ kind: "killed", node: "lnd-2" }, ...crash, waits("lnd-2")];
  assert.equal(tell([...lateStart, ...takeover]).story, undefined);
});

test("an outage that no page watched from start to end gets no figure", () => {
  const paused = { kind: "invoicesPaused" } as const;
  for (const script of [
    [...crash, 11_000, paused, ...takeover],
    [paused, ...failover],
  ])
    assert.equal(tell(script).detail, "lnd-2 had the oldest remaining key.");
});

test("a leader that is stopped resigns, and one that is partitioned causes a split brain", () => {
  const stop: Script = [
    { kind: "stopping", node },
    { kind: "resigned", node },
    { kind: "exited", node, code: 0 },
    elected("lnd-2"),
    serves,
  ];
  assert.equal(tell(stop).title, "lnd-1 was stopped, so it resigned and lnd-2 took over.");
  const partition = tell([cut("lnd-1:etcd"), ...takeover]);
  assert.match(partition.title, /^Split brain/);
  assert.equal(partition.story?.steps.length, 3);
});

test("there is no story for a standby, or once the node is back", () => {
  assert.equal(tell([{ kind: "killed", node: "lnd-2" }]).title, "lnd-1 is the leader.");
  assert.equal(tell([...failover, waits(node)]).title, "lnd-2 is the leader.");
});

test("the headline promises no takeover that can't happen", () => {
  const standbyDies = { kind: "killed", node: "lnd-2" } as const;
  const quorumLost: Script = [members(2), { kind: "memberStopped", member: "etcd-2" }];
  assert.match(tell(crash).detail, /lnd-1's key stays first in line/);
  assert.match(tell([standbyDies, ...crash]).detail, /No standby is running\.$/);
  assert.match(
    tell([waits("lnd-3"), standbyDies, ...crash, expires(node)]).detail,
    /lnd-2's key stays first in line/,
  );
  assert.match(tell([etcdStops]).detail, /impossible while etcd is down\.$/);
  assert.match(tell([etcdStops, ...crash]).detail, /impossible while etcd is down\.$/);
  assert.match(tell([...quorumLost, ...crash]).detail, /impossible while etcd has no leader\.$/);
});

test("an outage that began earlier is not counted from the fault", () => {
  const { story } = tell([etcdStops, invoiceFails, 15_000, { kind: "killed", node }]);
  assert.deepEqual([story?.fault, story?.failure], ["kill", undefined]);
});

test("the short timeline says who led, and keeps a finished failover in view", () => {
  const { lanes, story } = tell(failover);
  assert.deepEqual(
    viewLeaderSpans(lanes, 9000, 20_000).map(({ fromMs, caption }) => `${fromMs} ${caption}`),
    ["9000 lnd-1", "10000 none", "12800 taking over", "13600 lnd-2"],
  );
  assert.deepEqual(chooseStripTime(story, 900_000, 3000), { fromMs: 9010, toMs: 16_300 });
});

test("badges stay at their times, unless their captions would touch or leave the strip", () => {
  const place = (...wanted: number[]) =>
    placeBadges(wanted, 160, 1000)
      .map(({ x, isCaptionBefore }) => (isCaptionBefore ? `<${x}` : `${x}>`))
      .join(" ");
  assert.equal(place(250, 700, 820), "250> <700 820>");
  assert.equal(place(250, 251, 252), "250> 438> 626>");
  assert.equal(place(250, 990, 995), "250> <812 840>");
});

test("a lease that the watchdog revokes is not told as an expiry", () => {
  const revoked = { kind: "leaseExpired", node, lease: node, removedBy: "watchdog" } as const;
  const { title, story } = tell([{ kind: "killed", node }, revoked, elected("lnd-2"), serves]);
  assert.equal(title, "You killed lnd-1, so its watchdog revoked its lease and lnd-2 took over.");
  assert.equal(story?.steps[1]?.title, "Lease revoked");
});

test("a key that somebody else removes is not told as an effect of the fault", () => {
  for (const removedBy of ["revokeLease", "deleteKey", "wipe"] as const) {
    const removed = { kind: "leaseExpired", node, lease: node, removedBy } as const;
    const { title, story } = tell([{ kind: "killed", node }, removed, elected("lnd-2"), serves]);
    assert.doesNotMatch(title, /expired/);
    assert.equal(story, undefined);
  }
});
