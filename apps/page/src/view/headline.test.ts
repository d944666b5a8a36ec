import assert from "node:assert/strict";
import { test } from "node:test";
import {
  initialState,
  isPartitioned,
  type NodeAppearance,
  StateHistory,
  viewMembers,
} from "@leaderlab/cluster-core/state";
import {
  buildOutage,
  buildTimeline,
  cut,
  elected,
  etcdStarts,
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
import {
  type DisplayedState,
  describeOthers,
  type NodeView,
  ordinal,
  selectVisibleNodes,
  viewNodes,
} from "./node-view.ts";

/** The headline after a minute; `!` marks a bad one. */
function said(state: DisplayedState): string {
  const { title, detail, isProblem } = buildHeadline(state, 60_000, new StateHistory());
  return `${isProblem ? "! " : ""}${title} ${detail}`;
}

const failing = (...script: Script) => ({
  ...stateAfter(...script),
  outage: buildOutage(51_000),
  failingNodes: ["a"],
});
const down = (member: string) => ({ kind: "memberStopped", member }) as const;
const frozen = (member: string) => ({ kind: "memberPaused", member }) as const;
const follows = (member: string, leader: string | null, term: number) =>
  ({ kind: "memberFollows", member, leader, term }) as const;

test("a node that has reported no state yet is just starting", () => {
  const state = initialState(["lnd-1"]);
  const nodes = state.nodes.map((node) => ({ ...node, status: "running" }) as const);
  assert.equal(viewNodes({ ...state, nodes })[0]?.caption, "Starting");
});

test("the headline of one leader names the worst thing about it, or else its successor", () => {
  const payment = {
    kind: "paymentSent",
    payment: "",
    from: "lnd",
    to: "bob",
    satoshis: 5000,
  } as const;
  for (const [state, expected] of [
    [stateAfter(leads("a")), "a is the leader. No standby is in line."],
    [
      stateAfter(leads("a"), waits("b"), waits("c"), waits("b")),
      "a is the leader. c is next in line.",
    ],
    [
      stateAfter(leads("a"), waits("b"), inject({ kind: "dropKeepAlives", link: "a:etcd" })),
      "a is the leader. But its keep-alives are being dropped, so its lease is running out.",
    ],
    [
      stateAfter(leads("a"), inject({ kind: "dropKeepAlives", link: "*:etcd", lease: "ff" })),
      "a is the leader. No standby is in line.",
    ],
    [stateAfter(leads("a"), payment), "a is the leader. 5,000 sat are in flight from a to bob."],
    [
      stateAfter(leads("a"), waits("b"), payment),
      "a is the leader. 5,000 sat are in flight from lnd to bob.",
    ],
    [
      stateAfter(
        { kind: "nodeStarted", node: "a" },
        { kind: "state", node: "a", state: "SERVER_ACTIVE" },
      ),
      "a is serving. ",
    ],
    [
      stateAfter(leads("a"), cut("a:etcd")),
      "a is the leader. But it is partitioned from etcd, so its lease is running out.",
    ],
    [
      stateAfter(leads("a"), expires("a")),
      "! a is acting as leader without a key. Its key is gone, and it hasn't noticed.",
    ],
    [failing(leads("a")), "! a is the leader, but invoices are failing. Downtime: 10.0 s so far."],
  ] as const) {
    assert.equal(said(state), expected);
  }
});

test("the headline says what a member's trouble means for the node that uses it", () => {
  const withMembers = (...script: Script) =>
    said(stateAfter(members(3), leads("a", "etcd-2"), waits("b", "etcd-3"), ...script));
  assert.equal(withMembers(), "a is the leader. b is next in line.");
  assert.equal(
    withMembers(down("etcd-2")),
    "a is the leader. But its etcd member is down, so its lease is running out.",
  );
  assert.equal(
    withMembers(frozen("etcd-3"), expires("b")),
    "a is the leader. b has lost its key, but may still take over without one.",
  );
});

test("a split brain gets its cause and its lesson", () => {
  const healed = { kind: "faultUndone", fault: "fault" } as const;
  const takesOver = (node: string) => leads(node).slice(-2);
  const failover = [expires("a"), takesOver("b")];
  const freeze = [
    { kind: "paused", node: "a" },
    ...failover,
    { kind: "resumed", node: "a" },
  ] as const;
  const kept = "and still leads without a key.";
  for (const [script, expected] of [
    [
      [cut("a:etcd"), ...failover, healed],
      `two-leaders: a failed to renew its lease during a partition from etcd, ${kept}`,
    ],
    [freeze, `frozen: a failed to renew its lease during a freeze, ${kept}`],
    [
      [cut("*:etcd-2"), ...failover],
      `its-etcd-answers: a failed to renew its lease during a loss of contact with etcd's quorum, ${kept}`,
    ],
    [
      [cut("client:a"), cut("c:etcd"), ...failover],
      `two-leaders: a lost its place in line, ${kept}`,
    ],
    [
      [etcdStops, etcdStarts, expires("b"), ...failover],
      "three-leaders: a and b failed to renew their leases after an etcd outage, and lead without a key. lnd gives up its lease after one TTL without a reply.",
    ],
    [
      [
        cut("c:etcd"),
        expires("c"),
        healed,
        { kind: "killed", node: "a" },
        ...failover,
        takesOver("c"),
      ],
      "the-standby: c failed to renew its lease during a partition from etcd, and took over without a key.",
    ],
    [[takesOver("b")], "one-id: b took over although its key isn't first in line."],
  ] as const) {
    const history = new StateHistory(
      buildTimeline(
        etcdStarts,
        members(3),
        leads("a", "etcd-2"),
        waits("b"),
        waits("c"),
        ...script,
      ),
    );
    const { lesson, detail, isProblem } = buildHeadline(
      { ...history.last, outage: buildOutage(0) },
      0,
      history,
    );
    assert.deepEqual([`${lesson}: ${detail}`, isProblem], [expected, true]);
  }
});

test("without a leader the headline says for how long, and what comes next", () => {
  const vacancy = [20_000, { kind: "windowOpened", window: "noLeader", nodes: [] }] as const;
  const lingers = "a's key stays first in line until its lease expires, although the node";
  for (const [script, next] of [
    [[waits("b"), waits("a")], "b is first in line."],
    [[waits("a"), waits("b"), elected("b")], "b is taking over."],
    [[waits("a"), expires("a")], "a has lost its key, but may still take over without one."],
    [[leads("a"), waits("b"), { kind: "killed", node: "a" }], `${lingers} is down.`],
    [[leads("a"), { kind: "paused", node: "a" }], `${lingers} is frozen.`],
    [[{ kind: "queued", node: "a", lease: "1" }, waits("b")], "a is first in line."],
    [
      [leads("a"), { kind: "killed", node: "a" }, { kind: "nodeStarted", node: "a" }],
      `${lingers} has restarted.`,
    ],
  ] as const) {
    assert.equal(said(stateAfter(...script)), `No leader yet. ${next}`);
    assert.equal(
      said(stateAfter(...script, ...vacancy)),
      `! No leader: the service is down. No leader for 40.0 s. ${next}`,
    );
    assert.equal(
      said(failing(...script, ...vacancy)),
      `! No leader: the service is down. Downtime: 10.0 s so far. ${next}`,
    );
  }
});

test("an etcd without nodes is not a cluster that has yet to start", () => {
  assert.equal(said(stateAfter()), "etcd is running. No programs are connected yet.");
  assert.match(said(initialState()), /^No leader yet/);
  assert.match(said(stateAfter(etcdStops)), /^No leader yet/);
});

test("a node has an appearance and a caption for each lifecycle state", () => {
  const node = "a";
  const started = { kind: "nodeStarted", node } as const;
  const stopping = { kind: "stopping", node } as const;
  const inState = (state: "LOCKED" | "SERVER_ACTIVE") => ({ kind: "state", node, state }) as const;
  for (const [script, expected] of [
    [[started], "runs: Starting"],
    [[started, inState("LOCKED")], "runs: Locked"],
    [[started, inState("SERVER_ACTIVE")], "leads: Serving"],
    [[waits(node), expires(node)], "stranded: Standby, no key"],
    [[{ ...started, member: "etcd-1" }], "runs: Starting"],
    [[waits(node, "etcd-1"), expires(node)], "stranded: Standby, no key"],
    [[waits(node), elected(node)], "starting: Taking over"],
    [[waits(node), elected(node), inState("LOCKED")], "starting: Locked"],
    [[leads(node), stopping], "leads: Shutting down"],
    [[leads(node), expires(node)], "keyless: Acts as leader, no key"],
    [[leads(node), { kind: "paused", node }], "frozen: Frozen"],
    [[leads(node), { kind: "killed", node }], "dead: Killed"],
    [[leads(node), stopping, { kind: "exited", node, code: 0 }], "dead: Stopped"],
  ] as const) {
    const [{ appearance, caption } = assert.fail()] = viewNodes(stateAfter(...script));
    assert.equal(`${appearance}: ${caption}`, expected);
  }
  assert.deepEqual(
    viewNodes(failing(leads("a"), waits("b"))).map(({ caption }) => caption),
    ["Leader, invoices failing", "Standby"],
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
    "and 5 more: 2 acting as leader, 1 starting, 1 without a key, 1 frozen",
  );
});

test("etcd works with a leader that reaches a majority, and can recover while a majority is joined", () => {
  const [one, two, three] = ["etcd-1", "etcd-2", "etcd-3"] as const;
  for (const [script, caption, isProblem, hasMajority, start] of [
    [[members(3)], "leader: etcd-1, term 2, 3 of 3 up", false, true, "3 of 3 members are up:"],
    [[members(3, false)], "election", false, true, "Electing the first etcd leader."],
    [[members(3, false), follows(two, null, 1)], "election", true, true, "Election in progress."],
    [[members(3), cut("*:etcd-1")], "election", true, true, "Election in progress."],
    [
      [members(4), down(two), frozen(three)],
      "no quorum",
      true,
      false,
      "Only 2 of 4 members are up:",
    ],
    [[members(2), down(one), frozen(two)], "down", true, false, "All members are down:"],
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
    "etcd leader, term 2; Follower; Candidate",
  );
  assert.equal(
    wordsOf(inject({ kind: "reset", link: "etcd-3:etcd-1" })),
    "etcd leader, term 2; Follower; Partitioned",
  );
  assert.equal(
    wordsOf(inject({ kind: "latency", link: "*:etcd-3", latencyMs: 1 })),
    "etcd leader, term 2; Follower; Follower",
  );
  assert.equal(wordsOf(down("etcd-2"), frozen("etcd-3")), "No quorum; Down; Frozen");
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

test("a locked wallet is named as the reason why nothing serves", () => {
  const locked = { kind: "state", node: "a", state: "LOCKED" } as const;
  const alone = { ...stateAfter({ kind: "nodeStarted", node: "a" }, locked), isStandalone: true };
  assert.equal(said(alone), "a is locked. It serves once its wallet is unlocked.");
  assert.equal(
    said(stateAfter(waits("a"), waits("b"), elected("a"), locked)),
    "a is elected, but locked. It serves once its wallet is unlocked.",
  );
});
