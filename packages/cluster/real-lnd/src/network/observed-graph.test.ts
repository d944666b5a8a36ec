import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { type NodeReport, ObservedGraph } from "./observed-graph.ts";

const { ListChannels, PendingChannels } = lnd.lightning.methods;
const point = `${"ab".repeat(32)}:0`;

function toReport(
  channels: readonly lnd.ChannelInput[],
  pending: lnd.PendingChannelsResponseInput = {},
): NodeReport {
  return {
    channels: ListChannels.decodeResponse(ListChannels.encodeResponse({ channels })).channels,
    pending: PendingChannels.decodeResponse(PendingChannels.encodeResponse(pending)),
    peers: [],
  };
}

const common = { channel_point: point, capacity: 1_000_000, active: true };
const fromAlice = toReport([
  { ...common, remote_pubkey: "bob", initiator: true, local_balance: 900_000 },
]);
const fromBob = toReport([{ ...common, remote_pubkey: "alice", remote_balance: 900_000 }]);

function createGraph(): ObservedGraph {
  const graph = new ObservedGraph();
  graph.update("alice", fromAlice);
  graph.update("bob", fromBob);
  return graph;
}

test("both sides' reports are one channel, which carries only what the sender has", () => {
  const graph = createGraph();
  assert.deepEqual(
    graph.channels.map((channel) => [channel.status, channel.balanceOf("alice")]),
    [["open", 900_000_000n]],
  );
  assert.deepEqual([...graph.listReachable("alice", 1000n)], ["alice", "bob"]);
  assert.deepEqual([...graph.listReachable("bob", 1000n)], ["bob"]);
});

test("a channel is inactive while a side is offline, although the other has yet to notice", () => {
  const graph = createGraph();
  graph.noteOffline("bob");
  graph.update("alice", fromAlice);
  assert.equal(graph.channelAt(point)?.isActive, false);
  graph.update("bob", fromBob);
  assert.equal(graph.channelAt(point)?.isActive, true);
});

test("a channel is closing once one side says so, and closed when neither lists it", () => {
  const graph = createGraph();
  const channel = { channel_point: point, remote_node_pub: "bob" };
  graph.update("alice", toReport([], { waiting_close_channels: [{ channel }] }));
  graph.update("bob", fromBob);
  assert.equal(graph.channelAt(point)?.status, "closing");
  graph.update("alice", toReport([]));
  assert.equal(graph.channelAt(point)?.status, "closing");
  graph.remove("bob");
  assert.equal(graph.channelAt(point)?.status, "closed");
});

test("a force close says which sides have seen it confirm, and keeps the time lock of each", () => {
  const graph = createGraph();
  const channel = { channel_point: point };
  const toForceClosed = (maturity_height: number) =>
    toReport([], { pending_force_closing_channels: [{ channel, maturity_height }] });
  graph.update("alice", toReport([], { waiting_close_channels: [{ channel }] }));
  graph.update("bob", toForceClosed(111));
  const listSeen = () => ["alice", "bob"].map((side) => graph.hasSeenClose(side, point));
  assert.deepEqual(listSeen(), [false, true]);
  graph.update("alice", toForceClosed(1300));
  assert.deepEqual(listSeen(), [true, true]);
  graph.update("bob", toForceClosed(111));
  const { status, closing } = graph.channelAt(point) ?? {};
  assert.deepEqual(
    [status, closing?.contracts?.map(({ maturity }) => maturity)],
    ["closed", [111, 1300]],
  );
});
