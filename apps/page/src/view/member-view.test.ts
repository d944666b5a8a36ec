import assert from "node:assert/strict";
import { before, describe, test } from "node:test";
import { StateHistory, type TimelineEvent, viewMembers } from "@leaderlab/cluster-core/state";
import { type Action, playgroundScenario, toStep } from "../run-link.ts";
import { startRun } from "../simulation/start-run.ts";
import { etcdStatus } from "./etcd-status.ts";
import { buildHeadline } from "./headline.ts";
import { Lanes } from "./lanes.ts";
import { viewMemberLinks } from "./member-links.ts";
import { viewNodes } from "./node-view.ts";
import { storyLine } from "./story.ts";

/** A run with several members of etcd, in which something is done at these seconds; it ends 10 s later. */
async function runWith(
  members: number,
  deeds: readonly (readonly [seconds: number, action: Action])[],
): Promise<readonly TimelineEvent[]> {
  const steps = deeds.map(([seconds, action]) => ({ atMs: seconds * 1000, step: toStep(action) }));
  const { invoices: _unused, ...scenario } = playgroundScenario(3, "6s", members);
  const run = await startRun({ scenario, seed: 1, steps });
  await run.runTo(((deeds.at(-1)?.[0] ?? 0) + 10) * 1000);
  assert.deepEqual(run.problems, []);
  return run.events;
}

describe("an etcd of three members, of which etcd-3 leads", () => {
  let events: readonly TimelineEvent[] = [];
  let history = new StateHistory();
  before(async () => {
    events = await runWith(3, [
      [20, { verb: "cut", on: "*:etcd-2" }],
      [40, { verb: "heal", on: "*:etcd-2" }],
      [50, { verb: "kill", on: "etcd-3" }],
      [60, { verb: "pause", on: "etcd-1" }],
    ]);
    history = new StateHistory(events);
  });
  const stateAt = (seconds: number) => history.at(seconds * 1000);
  const looks = (seconds: number) =>
    viewMembers(stateAt(seconds)).map(({ appearance }) => appearance);
  const sentence = (seconds: number) => etcdStatus(stateAt(seconds)).sentence.join(" ");

  test("each member has an appearance, and a status line says whether etcd works", () => {
    assert.deepEqual(looks(19), ["follows", "follows", "leads"]);
    assert.equal(sentence(19), "3 of 3 members are up: etcd has quorum.");
    assert.deepEqual(looks(21), ["follows", "cut", "leads"]);
    assert.equal(sentence(21), "2 of 3 members are connected: etcd has quorum.");
    assert.deepEqual(looks(50.1), ["votes", "votes", "dead"]);
    assert.equal(viewMembers(stateAt(50.1))[0]?.caption, "No heartbeat");
    assert.equal(sentence(50.1), "Election in progress. Writes are blocked.");
    assert.deepEqual(looks(61), ["frozen", "cut", "dead"]);
    assert.equal(sentence(61), "Only 1 of 3 members is up: no quorum, so no writes.");
  });

  test("a member says from whom it is cut off, and who uses it", () => {
    const [, second] = viewMembers(stateAt(21));
    assert.deepEqual(
      [second?.caption, second?.partitionedFrom, second?.clientNodes],
      ["Partitioned", ["etcd-1", "etcd-3"], ["lnd-2"]],
    );
    assert.deepEqual(
      viewMemberLinks(stateAt(21), viewMembers(stateAt(21))).map(({ name, appearance }) => [
        name,
        appearance,
      ]),
      [
        ["etcd-1:etcd-2", "cut"],
        ["etcd-1:etcd-3", "joined"],
        ["etcd-2:etcd-3", "cut"],
      ],
    );
  });

  test("a node whose member was cut off cannot take over, and stays so when it is back", () => {
    const nodes = (seconds: number) => viewNodes(stateAt(seconds)).map(({ caption }) => caption);
    const more = (seconds: number) =>
      buildHeadline(stateAt(seconds), seconds * 1000, new StateHistory()).detail;
    assert.deepEqual(nodes(30), ["Leader", "Standby, no key", "Standby"]);
    assert.equal(more(30), "lnd-2 has lost its key, but may still take over without one.");
    assert.equal(nodes(45)[1], "Standby, no key");
    assert.equal(more(45), "lnd-2 has lost its key, but may still take over without one.");
    assert.equal(more(61), "Failover is impossible while etcd has no leader.");
  });

  test("the members have a lane beside that of the first key, and their elections appear in the story", () => {
    const lanes = new Lanes();
    for (const event of events) lanes.add(event);
    const names = lanes.all.map(({ name }) => name);
    assert.deepEqual(names.slice(3, 5), ["Oldest key", "etcd"]);
    const caption = lanes.all[4]?.spans.map((span) => span.caption) ?? [];
    assert.ok(caption.includes("leader: etcd-3, term 2, 2 of 3 connected"), caption.join("; "));
    assert.equal(caption.at(-1), "no quorum");
    const { last } = new StateHistory(events);
    const story = events.flatMap((event) => storyLine(event, last)?.caption ?? []);
    assert.ok(story.includes("etcd-2 partitioned from its peers"));
    assert.ok(story.some((line) => /^etcd-[12] was elected etcd leader$/.test(line)));
  });
});

test("of five members only the links of the leader, and the broken ones, are shown", async () => {
  const events = await runWith(5, [[20, { verb: "cut", on: "etcd-1:etcd-2" }]]);
  const state = new StateHistory(events).at(21_000);
  const members = viewMembers(state);
  const leader = members.find(({ appearance }) => appearance === "leads")?.name ?? "";
  const links = viewMemberLinks(state, members);
  assert.equal(links.filter(({ ends }) => ends.includes(leader)).length, 4);
  const others = links.filter(({ ends }) => !ends.includes(leader)).map(({ name }) => name);
  assert.deepEqual(others, leader === "etcd-1" || leader === "etcd-2" ? [] : ["etcd-1:etcd-2"]);
});

test("an etcd of one member has none to show", async () => {
  const events = await runWith(1, []);
  const state = new StateHistory(events).last;
  assert.deepEqual(viewMembers(state), []);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  assert.deepEqual(lanes.all.map(({ name }) => name).slice(3, 5), ["Oldest key", "proxy"]);
});
