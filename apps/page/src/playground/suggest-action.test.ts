import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { StateHistory } from "@leaderlab/cluster-core/state";
import { act, chooseAction } from "../testing/random-actions.ts";
import {
  cut,
  elected,
  etcdStops,
  expires,
  leads,
  members,
  type Script,
  stateAfter,
  waits,
} from "../testing/timelines.ts";
import { minLockedMs } from "../view/lanes.ts";
import { listJustLocked } from "../view/node-view.ts";
import { findLeasesAtRisk, suggestAction } from "./suggest-action.ts";

test("the suggested action repairs what is broken, and otherwise kills the leader", () => {
  const suggest = (...script: Script) => {
    const { action, isDisabled } =
      suggestAction(stateAfter(leads("lnd-1"), waits("lnd-2"), ...script), new Set()) ??
      assert.fail();
    return `${action.verb} ${action.on}${isDisabled ? ", not yet" : ""}`;
  };
  const killed = { kind: "killed", node: "lnd-1" } as const;
  assert.equal(suggest(), "kill lnd-1");
  assert.equal(suggest(killed), "start lnd-1, not yet");
  assert.equal(suggest(killed, expires("lnd-1")), "start lnd-1");
  assert.equal(suggest({ kind: "paused", node: "lnd-2" }), "resume lnd-2");
  assert.equal(suggest(cut("lnd-1:etcd")), "heal lnd-1:etcd");
  assert.equal(suggest(killed, etcdStops), "heal etcd");
  const memberStops = { kind: "memberStopped", member: "etcd-2" } as const;
  assert.equal(suggest(members(2), memberStops, killed), "start etcd-2");
});

test("in a split brain, the suggestion is to kill the leader without a key", () => {
  for (const deposed of ["lnd-1", "lnd-2"]) {
    const state = stateAfter(
      leads("lnd-1"),
      leads("lnd-2"),
      cut(`${deposed}:etcd`),
      expires(deposed),
    );
    assert.deepEqual(suggestAction(state, new Set())?.action, { verb: "kill", on: deposed });
  }
});

test("a leader that waits for its password can be killed, unlike one that is just starting", () => {
  const node = "lnd-2";
  const inCluster: Script = [waits(node), waits("lnd-1"), elected(node)];
  const alone: Script = [{ kind: "nodeStarted", node }];
  for (const start of [inCluster, alone]) {
    const locked = stateAfter(...start, { kind: "state", node, state: "LOCKED" });
    const button = suggestAction(locked, new Set());
    assert.deepEqual([button?.caption, button?.isDisabled], ["Kill lnd-2", false]);
    assert.equal(
      suggestAction(
        { ...locked, justLocked: listJustLocked(locked, () => stateAfter(...start)) },
        new Set(),
      )?.isDisabled,
      true,
    );
  }
});

async function openLab(seed: number, ttlSeconds: number, etcdMembers = 1) {
  const cluster = await startMemoryCluster({
    seed,
    nodes: 3,
    etcdMembers,
    ttl: ttlSeconds,
  });
  const history = new StateHistory();
  const advance = async (ms: number) => {
    await cluster.time.advance(ms);
    for (const event of cluster.timeline.events.slice(history.events.length)) history.add(event);
  };
  await advance(5000);
  return {
    cluster,
    history,
    advance,
    suggest: () =>
      suggestAction(
        {
          ...history.last,
          justLocked: listJustLocked(history.last, () =>
            history.at(cluster.clock.now() - minLockedMs),
          ),
        },
        findLeasesAtRisk(history, cluster.clock.now(), ttlSeconds * 1000),
      ) ?? assert.fail(),
    [Symbol.asyncDispose]: () => cluster.stop(),
  };
}

test("a short etcd outage is repaired, and after a long one the nodes are killed first", async () => {
  await using lab = await openLab(1, 180);
  await lab.cluster.etcd.stop();
  await lab.advance(30_000);
  assert.equal(lab.suggest().caption, "Start etcd");
  await lab.advance(40_000);
  assert.equal(lab.suggest().caption, "Kill lnd-3");
});

test("a little latency is undone, and a frozen leader is not yet a split brain", async () => {
  await using lab = await openLab(1, 6);
  await using _ = await lab.cluster.fault({ kind: "latency", link: "lnd-1:etcd", latencyMs: 10 });
  await lab.advance(30_000);
  assert.equal(lab.suggest().caption, "Undo the fault");
  await lab.cluster.process("lnd-1").pause();
  await lab.advance(30_000);
  const { caption, effect } = lab.suggest();
  assert.equal(`${caption} ${effect}`, "Kill lnd-1 to recover without split brain");
});

for (let seed = 1; seed <= Number(process.env["LEADERLAB_SEEDS"] ?? 24); seed++) {
  test(`the main button leads to a healthy cluster without a new split brain, with seed ${seed}`, async () => {
    const ttlSeconds = seed % 3 === 0 ? 30 : 6;
    await using lab = await openLab(seed, ttlSeconds, seed % 4 === 0 ? 3 : 1);
    const { cluster, history, advance } = lab;
    const random = createSeededRandom(seed);
    const steps: string[] = [];
    for (let count = 1 + (seed % 7); count > 0; count--) {
      const action = chooseAction(history.last, random);
      const waitMs = 300 + (random.nextUint32() % (ttlSeconds * 1500));
      steps.push(`${action.verb} ${action.on} for ${waitMs} ms`);
      void act(cluster, action);
      await advance(waitMs);
    }
    const listServing = () =>
      cluster
        .snapshot()
        .nodes.filter(({ state, isPaused }) => state === "SERVER_ACTIVE" && !isPaused);
    const isHealthy = () => {
      const { nodes, members, queue, faults, isEtcdRunning } = cluster.snapshot();
      const [leader, ...others] = listServing();
      return (
        isEtcdRunning &&
        faults.length + others.length === 0 &&
        leader?.lease === queue[0]?.lease &&
        members.every(({ isRunning, isPaused }) => isRunning && !isPaused) &&
        nodes.every(
          (node) => node.state && !node.isPaused && queue.some(({ lease }) => lease === node.lease),
        )
      );
    };
    // A node that has already been elected serves a moment later, whatever is pressed.
    const elected = history.last.nodes.filter(({ isElected, isPaused }) => isElected && !isPaused);
    const wasInvolved = ({ name }: { name: string }) => elected.some((node) => node.name === name);
    let healthyMs = 0;
    for (let tick = 0; healthyMs < 2000 * ttlSeconds; tick++) {
      assert.ok(tick < 1500, `the cluster is not healthy after ${steps.join(", ")}`);
      const { action, effect, isDisabled } = lab.suggest();
      const isFirstKill = action.verb === "kill" && effect === "";
      if (!isDisabled && !(isFirstKill && isHealthy())) {
        steps.push(`button: ${action.verb} ${action.on}`);
        assert.ok(!isFirstKill, `it kills the leader of an unhealthy cluster: ${steps.join(", ")}`);
        void act(cluster, action);
      }
      await advance(200);
      const serving = listServing();
      assert.ok(
        serving.length < 2 || serving.every(wasInvolved),
        `split brain: ${steps.join(", ")}`,
      );
      healthyMs = isHealthy() ? healthyMs + 200 : 0;
    }
  });
}

test("a kill during an etcd outage is explained, and the repair is still offered", () => {
  const state = stateAfter(leads("a"), waits("b"), etcdStops);
  const { caption, detour } = suggestAction(state, new Set(["a", "b"])) ?? assert.fail();
  assert.deepEqual([caption, detour?.repair.caption], ["Kill b", "Start etcd"]);
  assert.match(detour?.reason ?? "", /^b may lose its lease/);
});
