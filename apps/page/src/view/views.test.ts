import assert from "node:assert/strict";
import { test } from "node:test";
import { initialState, measureService, StateHistory } from "@leaderlab/cluster-core/state";
import { playgroundScenario, toStep } from "../run-link.ts";
import { startRun } from "../simulation/start-run.ts";
import { formatDuration, formatTick, formatTime } from "./format-time.ts";
import { buildHeadline } from "./headline.ts";
import { Lanes, visibleSpans, withOutages } from "./lanes.ts";
import { describeOthers, ordinal, selectVisibleNodes, viewNodes } from "./node-view.ts";
import { storyLine } from "./story.ts";

/** The cut-off leader of the lessons, by default two minutes after the cut. */
async function cutOffLeader(nodes = 3, untilMs = 186_000) {
  const steps = [{ atMs: 66_000, step: toStep({ verb: "cut", on: "lnd-1:etcd" }) }];
  const run = await startRun({ scenario: playgroundScenario(nodes), seed: 1, steps });
  await run.runTo(untilMs);
  return run.events;
}

test("the headline, the nodes and the lanes show a stale leader", async () => {
  const events = await cutOffLeader();
  const history = new StateHistory(events);
  const sentence = (atMs: number) => buildHeadline(history.at(atMs), atMs, history).title;
  const looks = (atMs: number) => viewNodes(history.at(atMs)).map(({ appearance }) => appearance);
  assert.equal(sentence(60_000), "lnd-1 is the leader.");
  assert.deepEqual(looks(60_000), ["leads", "waits", "waits"]);
  assert.deepEqual(
    viewNodes(history.at(60_000)).map(({ caption }) => caption),
    ["Leader", "Standby", "Standby"],
  );
  assert.equal(sentence(125_000), "Split brain: lnd-1 and lnd-2 are both acting as leader.");
  assert.deepEqual(looks(125_000), ["keyless", "leads", "waits"]);
  assert.deepEqual(looks(180_000), ["dead", "leads", "waits"]);

  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  const [, first] = lanes.all;
  assert.deepEqual(
    first?.spans.map(({ appearance }) => appearance),
    ["runs", "waits", "starting", "leads", "keyless", "dead"],
  );
  assert.deepEqual(
    lanes.incidents.map(({ window }) => window),
    ["overlap"],
  );
  const shown = withOutages(first?.spans ?? [], measureService(events).outages);
  assert.deepEqual(
    shown.slice(3, 6).map(({ appearance }) => appearance),
    ["leads", "failing", "keyless"],
  );
  const story = events.flatMap((event) => storyLine(event, history.at(event.atMs)) ?? []);
  assert.equal(story.find(({ isAction }) => isAction)?.caption, "lnd-1 started");
  assert.ok(story.some(({ caption }) => caption === "lnd-1 partitioned from etcd"));
});

test("payments have a lane when there is one, from its beginning to its end", () => {
  const at = (atMs: number) => ({ seq: atMs, atMs, unixMs: atMs });
  const lanes = new Lanes();
  lanes.add({ kind: "etcdStarted", endpoint: "etcd", ...at(1) });
  assert.equal(lanes.all.length, 1);
  const payment = "ab";
  lanes.add({ kind: "paymentSent", payment, from: "alice", to: "lnd", satoshis: 5, ...at(2) });
  lanes.add({ kind: "paymentEnded", payment, isSettled: true, ...at(3) });
  assert.equal(lanes.all[0]?.kind, "payments");
  assert.deepEqual(
    lanes.payments.map(({ fromMs, toMs }) => [fromMs, toMs]),
    [[2, 3]],
  );
});

test("with many nodes, those that matter have rows", async () => {
  const events = await cutOffLeader(9, 125_000);
  const nodes = viewNodes(new StateHistory(events).at(125_000));
  assert.deepEqual(
    selectVisibleNodes(nodes, "lnd-9").map(({ name }) => name),
    ["lnd-1", "lnd-2", "lnd-3", "lnd-4", "lnd-9"],
  );
});

test("of many thin spans in one place few are drawn, and a leader without a key is among them", () => {
  const spans = Array.from({ length: 10_000 }, (_, index) => ({
    fromMs: index * 10,
    toMs: index * 10 + 10,
    appearance: index === 5001 ? ("keyless" as const) : ("waits" as const),
    caption: "",
  }));
  const shown = visibleSpans(spans, { fromMs: 0, toMs: 100_000, msPerPixel: 100 });
  assert.ok(shown.length < 300, `${shown.length}`);
  assert.ok(shown.some(({ appearance }) => appearance === "keyless"));
});

test("times are formatted compactly", () => {
  assert.deepEqual([240, 59_000, 185_000, 7_800_000].map(formatDuration), [
    "0.24 s",
    "59.0 s",
    "3 min 5 s",
    "2 h 10 min",
  ]);
  assert.deepEqual(
    [
      ...[75_000, 7_805_000].map((ms) => formatTime(ms, undefined)),
      ...[125_000, 7_866_000].map((ms) => formatTime(ms, 66_000)),
      formatTime(0, 10_000),
    ],
    ["1:15", "2:10:05", "+59.0 s", "+2 h 10 min", "−10.0 s"],
  );
  assert.deepEqual(
    [1, 2, 3, 4, 11, 12, 22, 101].map(ordinal).join(" "),
    "1st 2nd 3rd 4th 11th 12th 22nd 101st",
  );
});

test("a ruler has one unit", () => {
  assert.deepEqual(
    [-1_200_000, -600_000, 0].map((ms) => formatTick(ms, 600_000)),
    ["−20 min", "−10 min", "0 min"],
  );
  assert.deepEqual(
    [formatTick(120_000, 30_000), formatTick(7_200_000, 3_600_000)],
    ["+120 s", "+2 h"],
  );
});

test("dead nodes say how they ended, and are not counted as waiting", () => {
  const state = initialState(["a", "b", "c"]);
  const changes = [
    { status: "exited", exit: { code: 0 } },
    { status: "exited" },
    { status: "running", lease: "1" },
  ] as const;
  const nodes = state.nodes.map((node, index) => ({ ...node, ...changes[index] }));
  const views = viewNodes({ ...state, nodes, queue: [{ lease: "1", node: "c" }] });
  assert.deepEqual(
    views.map(({ caption }) => caption),
    ["Exited (code 0)", "Exited (code 1)", "Standby"],
  );
  assert.equal(describeOthers(views), "and 3 more: 2 down, 1 on standby");
  assert.equal(describeOthers(views.slice(0, 2)), "and 2 more, down");
});
