import assert from "node:assert/strict";
import { test } from "node:test";
import { namedScript, TestNetwork } from "../testing/test-network.ts";

test("a node without channels is announced to nobody, and stays in the lab after it has left", () => {
  const network = new TestNetwork("alice");
  const { ledger } = network;
  assert.deepEqual(
    network.captureEvents(() => network.join("bob")),
    ["bob node of bob"],
  );
  network.leave("bob");
  assert.deepEqual(
    ledger.nodes.map(({ identity }) => [identity, ledger.isOnline(identity)]),
    [
      ["alice", true],
      ["bob", false],
    ],
  );
  assert.deepEqual(
    network.captureEvents(() => network.join("bob", { alias: "new" })),
    ["bob node of bob"],
  );
  assert.equal(ledger.nodeOf("bob")?.alias, "new");
});

test("two nodes connect once, and both learn of it and of the disconnection", () => {
  const network = new TestNetwork("alice", "bob");
  const { ledger } = network;
  assert.deepEqual(
    network.captureEvents(() => assert.ok(ledger.connect("alice", "bob"))),
    ["bob meets alice", "alice meets bob"],
  );
  assert.deepEqual(
    network.captureEvents(() => assert.ok(!ledger.connect("bob", "alice"))),
    [],
  );
  assert.deepEqual(
    network.captureEvents(() => ledger.disconnect("bob", "alice")),
    ["alice loses bob", "bob loses alice"],
  );
  assert.deepEqual([ledger.peers.of("alice"), ledger.peers.hasDialed("alice", "bob")], [[], false]);
});

test("a node connects neither to itself nor to one that is offline", () => {
  const { ledger } = new TestNetwork("alice");
  assert.throws(() => ledger.connect("alice", "alice"), {
    message: "a node cannot connect to itself",
  });
  const message = "no node bob is on this network";
  assert.throws(() => ledger.connect("alice", "bob"), { message });
  assert.throws(() => ledger.connect("bob", "alice"), { message });
});

test("a node that is back reconnects to the peers that are online, and the first dialer stays the dialer", () => {
  const network = new TestNetwork();
  const { peers } = network.ledger;
  const [toBob, toCarol] = ["bob", "carol"].map((name) => network.open("alice", name));
  network.ledger.mine(1);
  assert.deepEqual(
    network.captureEvents(() => network.leave("carol")),
    ["alice loses carol", "carol INACTIVE_CHANNEL", "alice INACTIVE_CHANNEL"],
  );
  assert.deepEqual([peers.of("alice"), peers.of("carol"), toBob?.isActive], [["bob"], [], true]);
  network.leave("alice");
  assert.deepEqual(
    network.captureEvents(() => network.join("alice")),
    [
      "alice node of alice",
      "bob meets alice",
      "alice meets bob",
      "bob ACTIVE_CHANNEL",
      "alice ACTIVE_CHANNEL",
    ],
  );
  assert.equal(toCarol?.isActive, false);
  network.join("carol");
  assert.deepEqual(
    [peers.hasDialed("alice", "carol"), peers.hasDialed("carol", "alice"), toCarol?.isActive],
    [true, false, true],
  );
});

test("a second process with a node's key takes over its connections, and outlives the first", () => {
  const network = new TestNetwork("bob");
  const { ledger } = network;
  const first = { ...network.join("alice") };
  const leaveFirst = ledger.join(first);
  network.open("alice", "bob");
  assert.ok(ledger.isConnected(first));
  assert.deepEqual(
    network.captureEvents(() => network.join("alice")),
    ["bob loses alice", "alice node of alice", "bob meets alice", "alice meets bob"],
  );
  leaveFirst();
  assert.deepEqual([ledger.isConnected(first), ledger.peers.of("bob")], [false, ["alice"]]);
});

test("a custom message reaches only a connected peer", () => {
  const network = new TestNetwork("alice", "bob", "carol");
  const { ledger, events } = network;
  ledger.connect("alice", "bob");
  events.length = 0;
  const data = Uint8Array.of(1);
  assert.deepEqual(
    ["bob", "carol"].map((to) => ledger.sendMessage("alice", to, 32_768, data)),
    [true, false],
  );
  assert.deepEqual(events, [
    { to: "bob", event: { kind: "message", from: "alice", type: 32_768, data } },
  ]);
});

test("a new policy of an unannounced channel is dated, and reaches only its ends", () => {
  const network = new TestNetwork("carol");
  const channel = network.open("alice", "bob", { confirmations: 0 });
  network.nowMs += 5000;
  assert.deepEqual(
    network.captureEvents(() => network.setPolicy(channel, "bob", { feeRate: 7n })),
    ["bob", "alice"].map((name) => `${name} policy of bob`),
  );
  const { feeRate, updatedAt } = channel.policies.get("bob") ?? assert.fail();
  assert.deepEqual([feeRate, updatedAt], [7n, 1_766_000_005]);
});

test("nodes learn of a transaction once when it is seen, and again after its block", () => {
  const network = new TestNetwork("alice");
  const { ledger, events } = network;
  events.length = 0;
  const transaction = network.fund({ amount: 1n, script: namedScript("alice") });
  assert.equal(ledger.broadcast(transaction), ledger.broadcast(transaction));
  ledger.mine(1);
  ledger.fund(namedScript("alice"), 1000n);
  assert.deepEqual(
    events.map(({ event }) =>
      event.kind === "transaction" ? (event.transaction.height ?? "seen") : event.kind,
    ),
    ["seen", "block", 101, 101, "seen", "block", 102, 102],
  );
});

test("an observer of the ledger gets the events of offline nodes too", () => {
  const { ledger } = new TestNetwork();
  const kinds: string[] = [];
  ledger.onEvent = ({ kind }) => kinds.push(kind);
  ledger.announce("alice");
  ledger.disconnect("alice", "bob");
  assert.deepEqual(kinds, ["graph", "peer", "peer"]);
});

test("a new chain has 100 blocks, ten minutes apart, and grows a block a step", () => {
  const { ledger } = new TestNetwork();
  assert.equal(ledger.chain.blockAt(1)?.timestamp, 1_766_000_000 - 99 * 600);
  const heights = Array.from(ledger.miner.mineInSteps(2), () => ledger.chain.tip.height);
  assert.deepEqual(heights, [101, 102]);
});

test("each node has its own imported scripts", () => {
  const { ledger } = new TestNetwork();
  ledger.watchScript("alice", "51");
  assert.deepEqual([[...ledger.watchedBy("alice")], [...ledger.watchedBy("bob")]], [["51"], []]);
});
