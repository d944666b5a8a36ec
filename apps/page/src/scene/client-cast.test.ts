import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { StateHistory } from "@leaderlab/cluster-core/state";
import { changeScenario, readLesson } from "../lessons/lesson.ts";
import { explainRun } from "../lessons/moments.ts";
import { createMechanism } from "../mechanism/create-mechanism.ts";
import { selectParts } from "../mechanism/drawing/select-parts.ts";
import { isQuestionEvent } from "../simulation/find-answer.ts";
import { startRun } from "../simulation/start-run.ts";
import { ClientCast } from "./client-cast.ts";
import { type ClientsDrawing, describeClientsDrawing } from "./clients/view-clients-drawing.ts";

/** Runs a lesson, or its solution, and returns its drawing at the guess and at each moment. */
async function play(file: string, { isSolved = false } = {}) {
  const text = readFileSync(new URL(`../../lessons/${file}.md`, import.meta.url), "utf8");
  const lesson = readLesson(text, file);
  const scenario = isSolved ? changeScenario(lesson, lesson.task.solution) : lesson.scenario;
  const run = await startRun({ scenario, seed: lesson.seed, steps: [], traces: true });
  await run.runToEnd(60_000);
  const stopMs = run.events.find((event) => isQuestionEvent(lesson.question, event))?.atMs ?? 0;
  const cast = new ClientCast(run.events, run.etcdTrace);
  const history = new StateHistory(run.events);
  const mechanism = createMechanism(run.trace, run.events, () => run.nowMs);
  const drawAt = (atMs: number, isGuessing = false) =>
    cast.view({
      state: history.at(atMs),
      events: run.events.filter((event) => event.atMs <= atMs),
      mechanism: mechanism?.at(atMs),
      atMs,
      zeroMs: stopMs,
      leases: { ttlMs: 0, expiries: new Map() },
      shown: selectParts(lesson.moments.flatMap(({ shows = {} }) => Object.keys(shows))),
      isGuessing,
    });
  const explanation = explainRun(lesson, run.events, stopMs);
  return {
    ...explanation,
    cast,
    mechanism,
    guess: drawAt(stopMs, true),
    drawings: explanation.moments.map(({ atMs }) => drawAt(atMs)),
    end: drawAt(run.nowMs),
  };
}

const listClients = ({ rows }: ClientsDrawing) => rows.flatMap(({ clients }) => clients);
const listValues = ({ rows }: ClientsDrawing) =>
  rows.flatMap(({ values }) => values.map(({ text, note }) => (note ? `${text} ${note}` : text)));

test("a write that timed out stays in one log, and is committed once a quorum has it", async () => {
  const { drawings } = await play("06-timed-out");
  assert.deepEqual(
    drawings.map(({ rows }) => rows.map(({ log }) => log?.slots.at(-1)?.state).join()),
    [
      "uncommitted,missing,missing",
      "uncommitted,missing,missing",
      "committed,committed,missing",
      "committed,committed,missing",
    ],
  );
  assert.deepEqual(drawings.map(listValues).slice(1, 3), [
    ["10", "10", "10"],
    ["9", "9", "10 stale"],
  ]);
  assert.deepEqual(
    drawings.slice(0, 2).map((drawing) => listClients(drawing)[0]?.request?.outcome),
    ["no reply for 1.0 s", "timed out"],
  );
});

test("a partitioned member keeps its stale copy, which is hidden during the guess", async () => {
  const { guess, end } = await play("08-which-price");
  assert.deepEqual(listValues(guess), ["?", "?", "?"]);
  assert.doesNotMatch(describeClientsDrawing(guess).join(), /10|stale/);
  assert.deepEqual(describeClientsDrawing(end), [
    "office: Done. Request to etcd-1: put price = 12, OK.",
    "shop: Done. Request to etcd-3: get price, serializable, price = 10.",
    "etcd-1: Leader. price: 12. Link to etcd-2: heartbeats. Link to etcd-3: partitioned.",
    "etcd-2: Follower. price: 12. Link to etcd-3: partitioned.",
    "etcd-3: No leader. price: 10, stale.",
  ]);
});

test("a new etcd leader restarts a dead worker's lease, and every figure agrees", async () => {
  const { drawings, cast, mechanism, sum, verdictMs, end } = await play("09-lock-of-six-seconds");
  assert.deepEqual(
    drawings.map((drawing) => `${listClients(drawing)[0]?.key?.lease.text}; ${drawing.keysTitle}`),
    [
      "6 s left; etcd-3 counts the leases",
      "no timer; no leader counts leases",
      "restarted; etcd-2 counts the leases",
      "lease expired; etcd-2 counts the leases",
    ],
  );
  const lanes = cast.lanes([], mechanism);
  assert.deepEqual(
    lanes.map(({ name }) => name),
    ["worker-1", "lease", "worker-2"],
  );
  assert.equal(lanes[1]?.countdown?.ramps.at(-1)?.cause, "reset");
  assert.equal(sum, "2.0 s lease + 1.2 s election + 7.1 s restarted lease = 10.3 s");
  assert.equal(cast.headline(verdictMs).detail, "It waited 10.3 s.");
  assert.equal(listClients(end)[1]?.request?.delay, "after 10.3 s");
});

test("a member that cannot reach the leader gets no votes, and no reply is drawn for its client", async () => {
  const { guess, drawings, end, cast, verdictMs } = await play("10-one-cable");
  const listLinks = ({ rows }: ClientsDrawing) =>
    rows.flatMap(({ links }) =>
      links.map(({ ends, states, vote }) => [...ends, ...states, vote?.text]),
    );
  assert.deepEqual(listLinks(end), [
    ["etcd-1", "etcd-2", "heartbeats", undefined],
    ["etcd-1", "etcd-3", "partitioned", "vote request lost"],
    ["etcd-2", "etcd-3", "idle", "vote request ignored"],
  ]);
  assert.deepEqual(
    [guess, ...drawings.slice(0, 2)].map(({ rows }) => rows[2]?.box.text),
    ["Follower", "No heartbeat", "Candidate: has 1 of the 2 votes it needs"],
  );
  assert.equal(listClients(end)[0]?.request?.hasReply, false);
  assert.equal(cast.headline(verdictMs).title, "The app's write timed out after 7.0 s.");
});

test("a stale token overwrites the report, unless the write is fenced", async () => {
  const plain = await play("14-late-write");
  const fenced = await play("14-late-write", { isSolved: true });
  const listTokens = (drawing: ClientsDrawing) =>
    listClients(drawing).flatMap(({ token }) => (token ? `${token.text} ${token.states}` : []));
  assert.deepEqual(plain.drawings.slice(0, 2).map(listTokens), [
    ["token 2 current"],
    ["token 2 stale", "token 3 current"],
  ]);
  assert.deepEqual(listValues(plain.end), ["old overwritten", "3"]);
  assert.ok(plain.cast.headline(plain.verdictMs).isProblem);
  assert.deepEqual(listValues(fenced.end), ["new", "3"]);
  assert.equal(listClients(fenced.end)[0]?.request?.outcome, "rejected: stale token");
  assert.ok(!fenced.cast.headline(fenced.verdictMs).isProblem);
});
