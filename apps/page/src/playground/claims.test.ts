/** Plays seeded sequences of the menus' faults, and checks what the page says against the cluster. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { type Cluster, type ClusterSnapshot, startDryRuns } from "@leaderlab/cluster-core";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { listFailingNodes, measureService, StateHistory } from "@leaderlab/cluster-core/state";
import { listAvailableActions } from "../available-actions.ts";
import { selectParts } from "../mechanism/drawing/select-parts.ts";
import { viewDrawing } from "../mechanism/drawing/view-drawing.ts";
import { act, chooseAction } from "../testing/random-actions.ts";
import { buildHeadline } from "../view/headline.ts";
import { Lanes } from "../view/lanes.ts";
import { viewNodes } from "../view/node-view.ts";
import { type StoryLine, storyLine } from "../view/story.ts";
import { findFailover, type RunHistory } from "./failover-story.ts";
import { tellPlayground } from "./tell-playground.ts";

const ttlMs = 6000;
const seedCount = 16;

/** What the cluster itself reports, about all nodes and about the first one that a sentence names. */
function readFacts(lab: ClusterSnapshot, { timeline: { events } }: Cluster, sentence: string) {
  const name = /lnd-\d/.exec(sentence)?.[0] ?? lab.leader;
  const node = lab.nodes.find((each) => each.name === name);
  const serving = lab.nodes.filter(({ state, isPaused }) => state === "SERVER_ACTIVE" && !isPaused);
  const own = events
    .filter((event) => "node" in event && event.node === name)
    .map(({ kind }) => kind);
  const sinceStart = own.slice(own.lastIndexOf("nodeStarted"));
  const serves = serving.some((each) => each === node);
  const isAwake = !!node?.state && !node.isPaused;
  const cuts = lab.faults.flatMap(({ spec }) =>
    spec.kind === "blackhole" || spec.kind === "reset" ? spec.link : [],
  );
  const hasMemberFault =
    cuts.some((link) => link.includes("etcd-")) ||
    lab.members.some(({ isRunning, isPaused }) => !isRunning || isPaused);
  return {
    lab,
    node,
    serves,
    isAwake,
    hasMemberFault,
    leaders: serving.length,
    leadsAlone: serves && serving.length === 1,
    waits: isAwake && !sinceStart.includes("elected"),
    place: lab.queue.findIndex(({ lease }) => lease === node?.lease) + 1,
    isCutOff:
      !lab.isEtcdRunning ||
      hasMemberFault ||
      cuts.includes("*:etcd") ||
      cuts.includes(`${name}:etcd`),
    lastInvoice: events.findLast(({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed")
      ?.kind,
    has: (...kinds: typeof own) => kinds.some((kind) => sinceStart.includes(kind)),
  };
}

type Check = (facts: ReturnType<typeof readFacts>, match: string) => unknown;

/** A sentence must match at least one pattern, and pass the check of each that it matches. */
const claims: readonly (readonly [RegExp, Check])[] = [
  [/: Leader/, (f) => f.serves && f.place === 1],
  [
    /: Acts as leader, no key|(leads?|over|leader) without a key/,
    (f) => f.isAwake && !f.waits && f.place === 0,
  ],
  [/: Standby$/, (f) => f.waits && f.place > 0],
  [
    /: Standby, no key|may still take over/,
    (f) => f.waits && f.has("campaigning") && f.place === 0,
  ],
  [/: Starting/, (f) => f.waits && !(f.has("campaigning") && f.has("queued"))],
  [/[Tt]aking over/, (f) => f.isAwake && !f.waits && !f.serves],
  [/[Ss]hutting down/, (f) => f.node?.state && f.has("stopping", "leadershipLost")],
  [/: Frozen|was frozen|node is frozen/, (f) => f.node?.isPaused],
  [/: (Killed|Stopped|Exited)/, (f, status) => f.node?.status === status.toLowerCase()],
  [/was killed|node is down/, (f) => f.node?.state === null],
  [/was stopped/, (f) => f.has("stopping")],
  [/no etcd|no quorum|partitioned|cut off|its etcd member/, (f) => f.isCutOff],
  [/invoices (are )?failing|Waiting for an invoice/, (f) => f.lastInvoice === "invoiceFailed"],
  [/is the leader|had the oldest/, (f) => f.leadsAlone && f.place === 1],
  [/and (lnd-\d) took over/, (f, name) => f.leaders === 1 && f.lab.queue[0]?.node === name],
  [/its lease expired|failed to renew/, (f) => f.has("leaseExpired")],
  [/it resigned|deleted its own key/, (f) => f.has("resigned")],
  [/Its key is gone/, (f) => f.leaders === 1],
  [/both acting as leader|(\d) leaders/, (f, count) => f.leaders === (Number(count) || 2)],
  [/^No leader(:| for)/, (f) => f.leaders === 0],
  [/\d is next in line/, (f) => f.waits && f.place === 2],
  [/\d is first in line/, (f) => f.isAwake && f.place === 1],
  [/(lnd-\d)'s key is next/, (f, name) => f.lab.queue[1]?.node === name],
  [/(lnd-\d)'s key stays first/, (f, name) => f.lab.queue[0]?.node === name],
  [/No standby is in line/, (f) => f.lab.queue.length <= f.leaders],
  [/No standby is running/, (f) => f.lab.nodes.filter(({ state }) => state).length === f.leaders],
  [/lost the lease/, (f) => f.lab.nodes.some(({ leaseRemainingMs }) => leaseRemainingMs === null)],
  [/leader check and exited/, (f) => f.lab.nodes.some(({ status }) => status === "exited")],
  [/To recover/, (f) => f.lab.nodes.every(({ state }) => state === null)],
  [/while etcd is down/, (f) => !f.lab.isEtcdRunning],
  [
    /while etcd has no leader/,
    (f) => f.hasMemberFault || f.lab.members.every(({ name, leader }) => name !== leader),
  ],
  [/Stop lnd-\d: resigns first/, (f) => f.serves && f.place === 1],
  [/Stop lnd-\d: its key stays/, (f) => f.waits && f.place > 0],
];
/** These say nothing about the cluster's state. playground.test.ts checks the figures. */
const otherSentences = /^(Downtime|With lnd’s default|lnd gives up)|like SIGTERM|^$/;

/** Starts a cluster, and follows its timeline as the live screen does. */
async function openLab(seed: number, etcdMembers = 1) {
  const cluster = await startMemoryCluster({
    seed,
    nodes: 3,
    etcdMembers,
    ttl: ttlMs / 1000,
  });
  const { timeline, nodes, clock } = cluster;
  const stop = startDryRuns({ timeline, nodes, time: { speed: 1 } } as Cluster, clock);
  const [history, lanes] = [new StateHistory(), new Lanes()];
  const actions: StoryLine[] = [];
  const advance = async (ms: number) => {
    await cluster.time.advance(ms);
    for (const event of timeline.events.slice(history.events.length)) {
      const before = history.last;
      history.add(event);
      lanes.add(event);
      const line = storyLine(event, history.last, before);
      if (line?.isAction && event.kind !== "nodeStarted") actions.push(line);
    }
    return readPage(history, { lanes, actions }, clock.now());
  };
  await advance(5000);
  return {
    cluster,
    history,
    advance,
    async [Symbol.asyncDispose]() {
      stop();
      await cluster.stop();
    },
  };
}

function readPage(
  history: StateHistory,
  run: Pick<RunHistory, "lanes" | "actions">,
  cursorMs: number,
) {
  const { events, last } = history;
  const meter = measureService(events);
  const measured = { ...last, outage: meter.at(cursorMs) };
  const state = { ...measured, failingNodes: listFailingNodes({ state: measured, events }) };
  const status = buildHeadline(state, cursorMs, history);
  const story = findFailover({ ...run, events, outages: meter.outages }, cursorMs);
  const headline = tellPlayground({
    status,
    state,
    story,
    ttlMs,
    isUntouched: false,
    isOffline: false,
    lastAction: undefined,
  });
  const leases = { ttlMs, expiries: new Map() };
  const drawing = { state, events, leases, shown: selectParts(undefined), mechanism: undefined };
  const { rows } = viewDrawing({ ...drawing, atMs: cursorMs, zeroMs: 0, isGuessing: false });
  for (const { box, write, request, link } of rows) {
    const hasArrow =
      write?.states.includes("refused") === false ||
      request?.states.includes("broken") === false ||
      link?.states.includes("connected");
    assert.ok(box.look !== "dead" || !hasArrow, `${box.shows} is down, but has a live arrow`);
  }
  const sentences = [
    ...[status, headline].flatMap(({ title, detail }) => [title, ...detail.split(/[.;] /)]),
    ...viewNodes(state).map(({ name, caption }) => `${name}: ${caption}`),
    ...state.nodes
      .flatMap(({ name }) => listAvailableActions(state, name))
      .filter(({ action }) => action.verb === "stop")
      .map(({ caption, effect }) => `${caption}: ${effect}`),
  ];
  return { ...headline, sentences };
}

function assertTrue(sentences: readonly string[], cluster: Cluster, context: string): void {
  const lab = cluster.snapshot();
  for (const sentence of sentences.filter((each) => !otherSentences.test(each))) {
    const facts = readFacts(lab, cluster, sentence);
    const matching = claims.filter(([pattern]) => pattern.test(sentence));
    assert.ok(matching.length > 0, `nothing checks "${sentence}" ${context}`);
    for (const [pattern, check] of matching)
      assert.ok(
        check(facts, pattern.exec(sentence)?.[1] ?? ""),
        `"${sentence}" is false ${context}`,
      );
  }
}

for (let seed = 1; seed <= seedCount; seed++) {
  test(`every sentence agrees with the cluster, with seed ${seed}`, async () => {
    await using lab = await openLab(seed, seed % 4 === 0 ? 3 : 1);
    const { cluster, history, advance } = lab;
    const random = createSeededRandom(seed);
    const countElections = () => history.events.filter(({ kind }) => kind === "elected").length;
    let context = "after";
    for (let step = 0; step < 10; step++) {
      const action = chooseAction(history.last, random);
      context += ` ${action.verb} ${action.on},`;
      // Some actions only finish once time has passed.
      void act(cluster, action);
      let ruledOutAt: number | undefined;
      for (const ms of [310, 1000, 2000, 3000, 4000, 15_000].slice(
        0,
        2 + (random.nextUint32() % 5),
      )) {
        const { sentences, lesson } = await advance(ms);
        assertTrue(sentences, cluster, context);
        assert.equal(
          lesson !== undefined,
          readFacts(cluster.snapshot(), cluster, "").leaders > 1 ||
            /lost the lease/.test(sentences.join()),
          context,
        );
        // etcd's own election ends without an action, and with it the claim.
        const isRuledOut = /can't|impossible|No standby is running/.test(sentences.join());
        if (!isRuledOut && history.last.members.length > 0) ruledOutAt = undefined;
        assert.equal(
          countElections(),
          ruledOutAt ?? countElections(),
          `a node took over ${context}`,
        );
        if (isRuledOut) ruledOutAt = countElections();
      }
    }
  });
}

test("invoices are failing while etcd rejects transactions", async () => {
  await using lab = await openLab(1);
  await act(lab.cluster, { verb: "refuse", on: "etcd" });
  assert.equal((await lab.advance(5000)).title, "lnd-1 is the leader, but invoices are failing.");
  await act(lab.cluster, { verb: "heal", on: "refuse.etcd" });
  assert.equal((await lab.advance(5000)).title, "lnd-1 is the leader.");
});

test("the three leaders that follow a restart of etcd are explained", async () => {
  for (const etcdMembers of [1, 3]) {
    await using lab = await openLab(1, etcdMembers);
    await lab.cluster.etcd.stop();
    await lab.advance(10_000);
    await lab.cluster.etcd.start();
    const { detail, lesson } = await lab.advance(20_000);
    assert.match(
      detail,
      /^lnd-1, lnd-2 and lnd-3 failed to renew their leases after an etcd outage/,
    );
    assert.equal(lesson, "three-leaders");
    const end = await lab.advance(180_000);
    assert.match(end.detail, /Each node .* etcd outage.* exited\..*start a node/);
    assert.equal(end.lesson, "three-leaders");
  }
});
