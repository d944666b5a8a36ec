import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { StateHistory } from "@leaderlab/cluster-core/state";
import { listAvailableActions, listShortcuts } from "./available-actions.ts";
import { buildFault, isFaultType } from "./faults.ts";
import { cut, leads, members, type Script, stateAfter, waits } from "./testing/timelines.ts";
import { getSafeguards } from "./view/safeguards.ts";

test("a member of etcd is cut off and reconnected, frozen, killed and started with the keys of a node", async () => {
  await using cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 1,
    etcdMembers: 3,
  });
  const offers = () =>
    listAvailableActions(new StateHistory(cluster.timeline.events).last, "etcd-2");
  const said = (key: string) => offers().find((offer) => offer.key === key);
  assert.deepEqual(
    offers().map(({ key }) => key),
    ["K", "C", "F"],
  );
  const cut = said("C")?.action;
  const spec = cut && isFaultType(cut.verb) ? buildFault(cut.verb, cut.on) : undefined;
  assert.ok(spec !== undefined);
  const fault = await cluster.fault(spec);
  assert.deepEqual(said("C")?.action, { verb: "heal", on: "*:etcd-2" });
  assert.equal(said("C")?.caption, "Reconnect etcd-2");
  await fault.undo();
  await using link = await cluster.fault({ kind: "blackhole", link: "etcd-2:etcd-3" });
  assert.deepEqual(said("C")?.action, { verb: "heal", on: "etcd-2:etcd-3" });
  assert.equal(said("C")?.caption, "Reconnect to etcd-3");
  await link.undo();
  await cluster.process("etcd-2").pause();
  assert.equal(said("F")?.caption, "Unfreeze");
  await cluster.process("etcd-2").kill();
  assert.deepEqual(
    offers().map(({ caption }) => caption),
    ["Start etcd-2"],
  );
});

const deedsFor = (name: string, ...script: Script) =>
  listAvailableActions(stateAfter(members(3), waits("b"), leads("a"), ...script), name)
    .map(({ key, action }) => `${key} ${action.verb} ${action.on}`)
    .join(", ");

test("each key undoes what it did to a node, and a frozen node cannot be stopped", () => {
  assert.equal(deedsFor("a"), "K kill a, S stop a, C cut a:etcd, F pause a");
  assert.equal(deedsFor("a", cut("a:etcd")), "K kill a, S stop a, C heal a:etcd, F pause a");
  assert.equal(deedsFor("a", { kind: "paused", node: "a" }), "K kill a, C cut a:etcd, F resume a");
  assert.equal(deedsFor("a", { kind: "killed", node: "a" }), "K start a");
  assert.equal(deedsFor("unknown"), "");
});

test("killing the member that leads etcd is announced as an election", () => {
  const effectOn = (name: string) => listAvailableActions(stateAfter(members(3)), name)[0]?.effect;
  assert.deepEqual(["etcd-1", "etcd-2"].map(effectOn), ["forces an election", "like a crash"]);
  assert.equal(deedsFor("etcd-1"), "K kill etcd-1, C cut *:etcd-1, F pause etcd-1");
});

test("with the handover, the buttons promise no power cut, resignation or leftover key", async () => {
  const guards = { fence: true, watchdog: true, handover: true };
  await using cluster = await startCluster({ runtime: "memory", seed: 1, ...guards });
  await cluster.advance("20s");
  const safeguards = getSafeguards(cluster.snapshot().safeguards);
  const state = { ...new StateHistory(cluster.timeline.events).last, safeguards };
  for (const name of ["lnd-1", "lnd-2"]) {
    const [kill, stop] = listAvailableActions(state, name);
    assert.deepEqual([kill?.effect, stop?.effect], ["like a crash", "a planned stop"]);
  }
});

test("a key undoes its fault after a failover, unless the user has chosen another node", () => {
  const node = "lnd-1";
  for (const [key, fault, undo] of [
    ["K", { kind: "killed", node }, "start lnd-1"],
    ["F", { kind: "paused", node }, "resume lnd-1"],
    ["C", cut("lnd-1:etcd"), "heal lnd-1:etcd"],
  ] as const) {
    const state = stateAfter(leads(node), fault, leads("lnd-2"));
    const press = (isChosen: boolean) => {
      const found = listShortcuts(state, "lnd-2", isChosen).find((each) => each.key === key);
      return `${found?.action.verb} ${found?.action.on}`;
    };
    assert.equal(press(false), undo);
    assert.match(press(true), /^(kill|pause|cut) lnd-2/);
  }
});
