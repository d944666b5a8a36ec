import assert from "node:assert/strict";
import { test } from "node:test";
import { TestNetwork } from "../testing/test-network.ts";

/** Announced channels from alice to bob to carol. Dave has no peers. */
function createLine() {
  const network = new TestNetwork("alice", "bob", "carol", "dave");
  const { ledger } = network;
  const [near, far] = [network.open("alice", "bob"), network.open("bob", "carol")];
  ledger.mine(6);
  const view = (name: string) => ledger.gossip.viewOf(name);
  const feeSeenBy = (name: string) => view(name).policyOf(far, "bob")?.feeRate;
  return { network, ledger, near, far, view, feeSeenBy };
}

test("a node learns the graph from its first peer, and passes it on", () => {
  const { network, ledger, near, far, view } = createLine();
  network.join("erin");
  ledger.connect("dave", "erin");
  assert.deepEqual([view("dave").nodes, view("erin").channels], [["dave"], []]);
  ledger.connect("dave", "alice");
  assert.deepEqual(view("erin").channels, [near, far]);
  assert.equal(view("erin").announcementOf("carol")?.alias, "carol");
  assert.equal(view("alice").hasNode("dave"), false);
});

test("a node misses the policies that change while it is offline, until a failure reports one", () => {
  const { network, ledger, far, feeSeenBy } = createLine();
  network.setPolicy(far, "bob", { feeRate: 2n });
  network.setPolicy(far, "bob", { feeRate: 3n });
  assert.equal(feeSeenBy("alice"), 3n, "a second update in the same second counts");
  network.leave("alice");
  network.setPolicy(far, "bob", { feeRate: 4n });
  network.join("alice");
  assert.deepEqual([feeSeenBy("alice"), feeSeenBy("carol")], [3n, 4n]);
  ledger.gossip.applyUpdate("alice", far, "bob");
  assert.equal(feeSeenBy("alice"), 4n);
});

test("a private node is known only to its peer, and a closed channel takes its node with it", () => {
  const { network, ledger, far, view } = createLine();
  network.open("bob", "dave", { isPrivate: true });
  ledger.mine(6);
  assert.deepEqual(
    ["alice", "bob"].map((name) => view(name).announcementOf("dave")?.alias),
    [undefined, "dave"],
  );
  ledger.closeChannel({ channel: far, by: "bob", isForced: false, satPerVbyte: 1n });
  assert.equal(view("alice").policyOf(far, "bob")?.isDisabled, true);
  ledger.mine(1);
  assert.deepEqual(
    [view("alice").nodes, view("alice").announcementOf("carol")],
    [["alice", "bob"], undefined],
  );
});

test("delayed gossip reaches a node, and those behind it, only when it is delivered", () => {
  const { network, ledger, far, feeSeenBy } = createLine();
  const queue: (() => void)[] = [];
  ledger.connect("dave", "alice");
  network.join("alice", { delayGossip: (deliver) => queue.push(deliver) });
  network.setPolicy(far, "bob", { feeRate: 2n });
  assert.deepEqual([feeSeenBy("alice"), feeSeenBy("dave")], [1n, 1n]);
  for (const deliver of queue) deliver();
  assert.deepEqual([feeSeenBy("alice"), feeSeenBy("dave")], [2n, 2n]);
});
