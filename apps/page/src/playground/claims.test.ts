/** Plays seeded sequences of the menus' faults, and checks what the page says against the cluster. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterSnapshot,
  findLeader,
  startDryRuns,
} from "@leaderlab/cluster-core";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import {
  listFailingNodes,
  measureService,
  readNodeHealth,
  StateHistory,
} from "@leaderlab/cluster-core/state";
import type { NetworkNode } from "@leaderlab/lnd-sim";
import { listAvailableActions } from "../available-actions.ts";
import type { NodeConnection } from "../develop/connection.ts";
import { describeService } from "../develop/describe-service.ts";
import { viewInstances } from "../develop/graph/cluster-instances.ts";
import type { GraphFrame } from "../develop/graph/graph-frame.ts";
import { viewNetwork } from "../develop/network-view.ts";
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
/** The seeds above 16 keep their data in Postgres. */
const seedCount = 28;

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
  const isPostgresDown = lab.postgresStatus === "stopped" || lab.postgresStatus === "paused";
  const hasPostgres = (each: typeof node) =>
    !isPostgresDown && !cuts.includes(`${each?.name}:postgres`);
  return {
    lab,
    cuts,
    serving,
    isPostgresDown,
    hasPostgres,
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

type Facts = ReturnType<typeof readFacts>;

/** A sentence must match at least one pattern, and pass the check of each that it matches. */
type Claims = readonly (readonly [RegExp, (facts: Facts, match: string) => unknown])[];

const liveClaims: Claims = [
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
  [/are being dropped/, (f) => f.lab.faults.some(({ spec }) => spec.kind === "dropKeepAlives")],
  [/is elected, but.*locked/, (f) => f.node?.state === "LOCKED" && f.place === 1],
  [/^Postgres is not answering\.?$/, (f) => f.isPostgresDown],
  [/cannot read or write|no answer from Postgres/, (f) => f.serves && !f.hasPostgres(f.node)],
];

const hasDatabase = (f: Facts) =>
  f.lab.postgres === null
    ? f.lab.isEtcdRunning &&
      !f.cuts.some((link) => [`${f.node?.name}:etcd`, "*:etcd"].includes(link))
    : f.hasPostgres(f.node);

/** What the database's box and its dialog say. */
const databaseClaims: Claims = [
  [/^not answering$/, (f) => f.isPostgresDown],
  [/^not in use$/, (f) => !f.isPostgresDown && f.leaders === 0],
  [/^used by|: can write/, (f) => f.node?.state && !f.isPostgresDown],
  [/: can write/, (f) => f.isAwake && hasDatabase(f)],
  [/: writes fail/, (f) => f.serves && f.lastInvoice === "invoiceFailed"],
  [/: cut off|can't reach it/, (f) => (f.lab.postgres ? !hasDatabase(f) : f.isCutOff)],
  [/: writes on hold/, (f) => f.node?.isPaused],
  [/: not running/, (f) => f.node?.state === null],
  [/: has not opened it/, (f) => f.node?.state === "WAITING_TO_START"],
  [/^(\d) nodes have it open/, (f, count) => countOpen(f) === Number(count)],
  [/one can overwrite another/, (f) => countOpen(f) > 1 && !f.isPostgresDown],
];

const countOpen = ({ lab }: Facts) =>
  lab.nodes.filter(({ state }) => state !== null && state !== "WAITING_TO_START").length;

/** What Develop says to an app that is connected to lnd-1. */
const developClaims: Claims = [
  [/both acting as leader|(\d) leaders/, (f, count) => f.leaders === (Number(count) || 2)],
  [/^split brain|also leads/, (f) => f.leaders > 1],
  [/also leads/, (f) => f.serves],
  [/[Nn]o node is serving|^(starting|stopped|locked)$|unlocked/, (f) => f.leaders === 0],
  [/^stopped$/, (f) => f.lab.nodes.every(({ state }) => state === null)],
  [/^frozen$|node is frozen/, (f) => f.leaders === 0 && f.lab.nodes.some((n) => n.isPaused)],
  [/Postgres is not answering/, (f) => !f.lab.nodes.some(f.hasPostgres)],
  [/no answer from Postgres/, (f) => f.leadsAlone && !hasDatabase(f)],
  [/^no database$/, (f) => !f.serving.some(f.hasPostgres)],
  [/points at.*but (lnd-\d) leads/, (f, name) => !f.serves && f.serving[0]?.name === name],
  [/partition keeps your app/, (f) => f.serves && f.cuts.includes("client:lnd-1")],
  [/cut off from etcd|: no etcd/, (f) => f.serves && f.isCutOff],
  [/without a key|: no key/, (f) => f.isAwake && f.place === 0],
  [/shutting down|: stopping/, (f) => f.node?.state && f.has("stopping", "leadershipLost")],
  [/are failing|: failing/, (f) => f.serves && f.lastInvoice === "invoiceFailed"],
  [/: ready$/, (f) => f.leadsAlone && f.place === 1 && hasDatabase(f)],
  [/received calls/, (f) => f.serving[0]?.name === "lnd-1" && !f.cuts.includes("client:lnd-1")],
  [/: down|\(down\)/, (f) => f.node?.state === null],
  [/: frozen|\(frozen\)/, (f) => f.node?.isPaused],
  [/: standby|\(standby\)/, (f) => f.waits && f.place > 0],
  [/: starting|\(starting\)/, (f) => f.isAwake && !f.serves],
  [/: locked/, (f) => f.node?.state === "LOCKED"],
];

/** These say nothing about the cluster's state. playground.test.ts checks the figures. */
const otherSentences = /^(Downtime|With lnd’s default|lnd gives up)|like SIGTERM|^$/;

/** Starts a cluster, and follows its timeline as the live screen does. */
async function openLab(seed: number, etcdMembers = 1, db: "etcd" | "postgres" = "etcd") {
  const cluster = await startMemoryCluster({
    seed,
    nodes: 3,
    etcdMembers,
    db,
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
  const { rows, database } = viewDrawing({
    ...drawing,
    atMs: cursorMs,
    zeroMs: 0,
    isGuessing: false,
  });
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
  return { ...headline, sentences, database: database ? [database.text, ...database.access] : [] };
}

/** Returns Develop's headline, the status of the app's node, and the caption of each instance. */
function readDevelop(cluster: Cluster, { last, events }: StateHistory): readonly string[] {
  const health = readNodeHealth(last, events);
  const connections = cluster.nodes.map((node) => {
    const { name, state = null, isPaused } = node;
    const isLeader = node === findLeader(cluster);
    return { kind: "node", name, state, isPaused, isLeader, ...health.get(name) } as NodeConnection;
  });
  const [appConnection] = connections;
  const nodes = [{ name: "lnd", isPeer: false, isOnline: true } as NetworkNode];
  const view = viewNetwork(
    { nodes, channels: [] },
    { connections, appConnection, isOffline: false },
  );
  const own = view.nodes[0] ?? assert.fail();
  const frame = { standby: { x: 0, y: 0, width: 0, height: 0 } } as GraphFrame;
  const { leader, standbys } = viewInstances(own, frame);
  const serving = connections.filter(
    ({ state, isPaused }) => state === "SERVER_ACTIVE" && !isPaused,
  );
  const isAboutOne = serving.length === 1 && own.status !== "no database";
  return [
    describeService({ view, appConnection, snapshot: {}, calls: [{ node: "lnd-1" }] }),
    isAboutOne ? `${leader ?? serving[0]?.name}: ${own.status}` : own.status,
    ...standbys.map(({ text }) => text),
  ];
}

function assertTrue(
  sentences: readonly string[],
  claims: Claims,
  cluster: Cluster,
  context: string,
): void {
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
    await using lab = await openLab(seed, seed % 4 === 0 ? 3 : 1, seed > 16 ? "postgres" : "etcd");
    const { cluster, history, advance } = lab;
    const random = createSeededRandom(seed);
    const countElections = () => history.events.filter(({ kind }) => kind === "elected").length;
    let context = "after";
    for (let step = 0; step < 10; step++) {
      const postgresStatus = cluster.snapshot().postgresStatus ?? undefined;
      const action = chooseAction({ ...history.last, postgresStatus }, random);
      context += ` ${action.verb} ${action.on},`;
      // Some actions only finish once time has passed.
      void act(cluster, action);
      let ruledOutAt: number | undefined;
      for (const ms of [310, 1000, 2000, 3000, 4000, 15_000].slice(
        0,
        2 + (random.nextUint32() % 5),
      )) {
        const { sentences, database, lesson } = await advance(ms);
        assertTrue(sentences, liveClaims, cluster, context);
        assertTrue(database, databaseClaims, cluster, context);
        assertTrue(readDevelop(cluster, history), developClaims, cluster, context);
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
