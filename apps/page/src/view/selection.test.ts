import assert from "node:assert/strict";
import { test } from "node:test";
import {
  cut,
  elected,
  expires,
  leads,
  type Script,
  stateAfter,
  waits,
} from "../testing/timelines.ts";
import { viewNodes } from "./node-view.ts";
import { Selection } from "./selection.ts";

const killed = (node: string) => ({ kind: "killed", node }) as const;
const failover = [
  expires("a"),
  elected("b"),
  { kind: "state", node: "b", state: "SERVER_ACTIVE" },
] as const;
const nodesAfter = (...script: Script) =>
  viewNodes(stateAfter(leads("a"), waits("b"), waits("c"), ...script));

function selectedAfter(selection: Selection, ...script: Script): string {
  // A new selection first finds the healthy cluster's leader.
  if (selection.name === "lnd-1") selection.update(["a", "b", "c"], nodesAfter());
  selection.update(["a", "b", "c"], nodesAfter(...script));
  return selection.name;
}

test("the selection moves from a killed leader to its successor, but not from a partitioned one", () => {
  assert.equal(selectedAfter(new Selection(), killed("a")), "a");
  assert.equal(selectedAfter(new Selection(), killed("a"), failover), "b");
  assert.equal(selectedAfter(new Selection(), killed("a"), failover, waits("a")), "b");
  assert.equal(selectedAfter(new Selection(), cut("a:etcd"), failover), "a");
});

test("a chosen node stays selected until it has died and lost its key, unless it was chosen dead", () => {
  const selection = new Selection();
  selection.choose("c", nodesAfter());
  assert.equal(selectedAfter(selection), "c");
  assert.equal(selectedAfter(selection, killed("c")), "c");
  assert.equal(selectedAfter(selection, killed("c"), expires("c")), "a");
  selection.choose("c", nodesAfter(killed("c")));
  assert.equal(selectedAfter(selection, killed("c"), expires("c")), "c");
});

test("a member is selected only while the user has chosen it, or there is no node", () => {
  const selection = new Selection();
  const select = (nodes = nodesAfter()) => {
    selection.update([...nodes.map(({ name }) => name), "etcd-1"], nodes);
    return selection.name;
  };
  assert.deepEqual([select([]), select()], ["etcd-1", "a"]);
  selection.choose("etcd-1", nodesAfter());
  assert.equal(select(), "etcd-1");
  selection.release();
  assert.equal(select(), "a");
});
