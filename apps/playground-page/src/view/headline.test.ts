import assert from "node:assert/strict";
import { test } from "node:test";
import { initialState } from "@leaderlab/cluster/state";
import {
  buildOutage,
  cut,
  elected,
  etcdStops,
  expires,
  inject,
  leads,
  members,
  type Script,
  stateAfter,
  waits,
} from "../testing/timelines.ts";
import { etcdStatus } from "./etcd-status.ts";
import { buildHeadline } from "./headline.ts";
import { viewMemberLinks } from "./member-links.ts";
import { viewMembers } from "./member-view.ts";
import {
  type DisplayedState,
  describeOthers,
  isPartitioned,
  type NodeAppearance,
  type NodeView,
  ordinal,
  selectVisibleNodes,
  viewNodes,
} from "./node-view.ts";

/** The headline after a minute; `!` marks a bad one. */
function said(state: DisplayedState, lostMs?: number): string {
  const { title, detail, isProblem } = buildHeadline(state, 60_000, () => lostMs);
  return `${isProblem ? "! " : ""}${title} ${detail}`;
}

const failing = (...script: Script) => ({ ...stateAfter(...script), outage: buildOutage(51_000) });
const down = (member: string) => ({ kind: "memberStopped", member }) as const;
const frozen = (member: string) => ({ kind: "memberPaused", member }) as const;
const follows = (member: string, leader: string | null, term: number) =>
  ({ kind: "memberFollows", member, leader, term }) as const;

test("the headline of one leader names the worst thing about it, or else its successor", () => {
  const payment = {
    kind: "paymentSent",
    payment: "",
    from: "lnd",
    to: "bob",
    satoshis: 5000,
  } as const;
  for (const [state, expected] of [
    [stateAfter(leads("a")), "a leads. Nobody waits to take over."],
    [stateAfter(leads("a"), waits("b"), waits("c"), waits("b")), "a leads. c is next in line."],
    [
      stateAfter(leads("a"), payment),
      "a leads. 5,000 sat are on their way from the cluster to bob.",
    ],
    [
      stateAfter(leads("a"), cut("a:etcd")),
      "a leads. It is cut off from etcd, and its clients still reach it.",
    ],
    [
      stateAfter(leads("a"), expires("a")),
      "! a leads without a key. Its key is gone, and it does not know it yet.",
    ],
    [failing(leads("a")), "! a leads, but no invoice gets through. None for 10.0 s."],
  ] as const) {
    assert.equal(said(state), expected);
  }
});

test("the headline says what a member's trouble means for the node that uses it", () => {
  const withMembers = (...script: Script) =>
    said(stateAfter(members(3), leads("a", "etcd-2"), waits("b", "etcd-3"), ...script));
  assert.equal(withMembers(), "a leads. b is next in line.");
  assert.equal(
    withMembers(down("etcd-2")),
    "a leads. But its member of etcd is down: its key will run out.",
  );
  assert.equal(
    withMembers(frozen("etcd-3"), expires("b")),
    "a leads. b cannot take over: its member of etcd is frozen.",
  );
  assert.equal(
    withMembers(cut("*:etcd-2"), expires("a"), leads("b")),
    "! a and b both lead. a has not noticed that its member of etcd is cut off.",
  );
});

test("several leaders are always bad news", () => {
  const two = [leads("b"), leads("a"), expires("a")];
  assert.equal(
    said(stateAfter(...two), 55_000),
    "! b and a both lead. a lost its key 5.0 s ago and does not know it.",
  );
  assert.equal(
    said(stateAfter(...two)),
    "! b and a both lead. Nothing keeps them from writing to one wallet.",
  );
  assert.equal(said(failing(...two)), "! b and a both lead. No invoice for 10.0 s.");
  assert.equal(
    said(stateAfter(leads("a"), leads("b"), leads("c")), 0),
    "! a, b and c all lead. Nothing keeps them from writing to one wallet.",
  );
});

test("without a leader the headline says for how long, and what comes next", () => {
  const vacancy = [20_000, { kind: "windowOpened", window: "noLeader", nodes: [] }] as const;
  const lingers = "a's key stays first until its lease ends.";
  for (const [script, next] of [
    [[waits("b"), waits("a")], "b is first in line."],
    [[waits("a"), waits("b"), elected("b")], "b takes over."],
    [[waits("a"), expires("a")], "No node waits for the lead."],
    [[leads("a"), waits("b"), { kind: "killed", node: "a" }], lingers],
    [[leads("a"), { kind: "paused", node: "a" }], lingers],
    [[{ kind: "queued", node: "a", lease: "1" }, waits("b")], lingers],
  ] as const) {
    assert.equal(said(stateAfter(...script)), `Nobody leads yet. ${next}`);
    assert.equal(
      said(stateAfter(...script, ...vacancy)),
      `! Nobody serves. No leader for 40.0 s. ${next}`,
    );
    assert.equal(
      said(failing(...script, ...vacancy)),
      `! Nobody serves. No invoice for 10.0 s. ${next}`,
    );
  }
});

test("an etcd without nodes is not a cluster that has yet to start", () => {
  assert.equal(said(stateAfter()), "There are no nodes. This etcd is for programs of your own.");
  assert.match(said(initialState()), /^Nobody leads yet/);
  assert.match(said(stateAfter(etcdStops)), /^Nobody leads yet/);
});

test("a node has an appearance and a caption for each lifecycle state", () => {
  const node = "a";
  const started = { kind: "nodeStarted", node } as const;
  const stopping = { kind: "stopping", node } as const;
  const inState = (state: "LOCKED" | "SERVER_ACTIVE") => ({ kind: "state", node, state }) as const;
  for (const [script, expected] of [
    [[started], "runs: Starts"],
    [[started, inState("LOCKED")], "runs: LOCKED"],
    [[started, inState("SERVER_ACTIVE")], "leads: Serves"],
    [[waits(node), expires(node)], "runs: Starts"],
    [[{ ...started, member: "etcd-1" }], "runs: Starts"],
    [[waits(node, "etcd-1"), expires(node)], "stranded: Cannot take over"],
    [[waits(node), elected(node)], "starting: Takes over"],
    [[waits(node), elected(node), inState("LOCKED")], "starting: Takes over: LOCKED"],
    [[leads(node), stopping], "leads: Leads and serves"],
    [[leads(node), expires(node)], "keyless: Leads without a key"],
    [[leads(node), { kind: "paused", node }], "frozen: Frozen"],
    [[leads(node), { kind: "killed", node }], "dead: Killed"],
    [[leads(node), stopping, { kind: "exited", node, code: 0 }], "dead: Stopped"],
  ] as const) {
    const [{ appearance, caption } = assert.fail()] = viewNodes(stateAfter(...script));
    assert.equal(`${appearance}: ${caption}`, expected);
  }
  assert.deepEqual(
    viewNodes(failing(leads("a"), waits("b"))).map(({ caption }) => caption),
    ["Leads, invoices fail", "Waits, 2nd in line"],
  );
  assert.equal(viewNodes(initialState(["a"]))[0]?.hasLostKey, false);
  assert.deepEqual(
    [10, 13, 21, 111, 113, 121, 1012].map(ordinal).join(),
    "10th,13th,21st,111th,113th,121st,1012th",
  );
});

test("a node is cut off by a blackhole or a reset on its own link to etcd, or on all", () => {
  const faults = [
    cut("a:etcd"),
    inject({ kind: "reset", link: "*:etcd" }),
    cut("b:etcd"),
    cut("client:a"),
    inject({ kind: "latency", link: "a:etcd", latencyMs: 1 }),
  ];
  assert.deepEqual(
    faults.map((fault) => isPartitioned(stateAfter(fault), "a")),
    [true, true, false, false, false],
  );
});

function nodeOf(
  name: string,
  appearance: NodeAppearance,
  queuePosition = 0,
  isPartitioned = false,
): NodeView {
  return {
    name,
    appearance,
    queuePosition,
    isPartitioned,
    caption: "",
    member: undefined,
    hasLostKey: false,
  };
}

test("five nodes have rows: the active ones, then the selected and the cut off, then the queue, then the dead", () => {
  const ranked = [
    nodeOf("frozen", "frozen", 9),
    nodeOf("selected", "dead"),
    nodeOf("cut", "waits", 8, true),
    nodeOf("first", "dead", 1),
    nodeOf("second", "waits", 2),
    nodeOf("far", "waits", 50),
    nodeOf("gone", "dead"),
  ];
  for (const rows of [1, 3, 4, 5]) {
    const leaders = Array.from({ length: 5 - rows }, (_value, at) => nodeOf(`${at}`, "leads"));
    assert.deepEqual(selectVisibleNodes([...ranked.toReversed(), ...leaders], "selected"), [
      ...ranked.slice(0, rows).toReversed(),
      ...leaders,
    ]);
  }
  assert.deepEqual(
    selectVisibleNodes(ranked.slice(1).toReversed(), "selected"),
    ranked.slice(1, 6).toReversed(),
  );
});

test("the nodes without a row are counted by what they do", () => {
  const looks = ["keyless", "failing", "runs", "stranded", "frozen"] as const;
  assert.equal(
    describeOthers(looks.map((appearance) => nodeOf("", appearance))),
    "and 5 more: 2 leading, 1 starting, 1 without a key, 1 frozen",
  );
});

test("etcd works with a leader that reaches a majority, and can recover while a majority is joined", () => {
  const [one, two, three] = ["etcd-1", "etcd-2", "etcd-3"] as const;
  for (const [script, caption, isProblem, hasMajority, start] of [
    [[members(3)], "etcd-1 leads, term 2, 3 of 3 agree", false, true, "3 of 3 members agree."],
    [[members(3, false)], "votes", false, true, "The members vote for their first leader."],
    [
      [members(3, false), follows(two, null, 1)],
      "votes",
      true,
      true,
      "The members vote for a leader.",
    ],
    [[members(3), cut("*:etcd-1")], "votes", true, true, "The members vote for a leader."],
    [
      [members(4), down(two), frozen(three)],
      "no majority",
      true,
      false,
      "2 of 4 members are no majority:",
    ],
    [[members(2), down(one), frozen(two)], "no member answers", true, false, "No member answers:"],
  ] as const) {
    const { sentence, ...status } = etcdStatus(stateAfter(...script));
    assert.deepEqual([status, sentence[0]], [{ caption, isProblem, hasMajority }, start]);
  }
});

test("a member follows a leader that it reaches, unless it has called a later election", () => {
  const wordsOf = (...script: Script) =>
    viewMembers(stateAfter(members(3), ...script))
      .map(({ caption }) => caption)
      .join("; ");
  assert.equal(
    wordsOf(follows("etcd-2", null, 1), follows("etcd-3", null, 2)),
    "leads etcd, term 2; follows; asks for votes",
  );
  assert.equal(
    wordsOf(inject({ kind: "reset", link: "etcd-3:etcd-1" })),
    "leads etcd, term 2; follows; cut off",
  );
  assert.equal(
    wordsOf(inject({ kind: "latency", link: "*:etcd-3", latencyMs: 1 })),
    "leads etcd, term 2; follows; follows",
  );
  assert.equal(wordsOf(down("etcd-2"), frozen("etcd-3")), "no majority; no process; frozen");
});

test("a link between members is idle without a leader or with a silent end, and gone with a dead one", () => {
  const linksOf = (...script: Script) => {
    const state = stateAfter(...script);
    return viewMemberLinks(state, viewMembers(state))
      .map(({ name, appearance }) => `${name.replace(/\D/g, "")} ${appearance}`)
      .join(", ");
  };
  assert.equal(linksOf(members(3)), "12 joined, 13 joined, 23 joined");
  assert.equal(linksOf(members(3), frozen("etcd-3")), "12 joined, 13 idle, 23 idle");
  assert.equal(linksOf(members(3), follows("etcd-2", null, 3)), "12 idle, 13 joined, 23 idle");
  assert.equal(linksOf(members(3), down("etcd-2"), cut("*:etcd-2")), "13 joined");
  assert.equal(linksOf(members(4), down("etcd-1"), down("etcd-2")), "");
  assert.equal(linksOf(members(3, false)), "12 idle, 13 idle, 23 idle");
  assert.equal(
    linksOf(members(4), cut("etcd-3:etcd-4")),
    "12 joined, 13 joined, 14 joined, 34 cut",
  );
});
