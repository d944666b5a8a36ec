import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type NetworkSelection,
  resolveSelection,
  viewNeighbourhood,
} from "../network-selection.ts";
import type { ChannelView, NetworkView, NodeView } from "../network-view.ts";
import { type Arrangement, arrange, toPositions, toTopology } from "./arrangement.ts";
import { labelChannels } from "./channel-labels.ts";
import { layOutChannels } from "./channel-lines.ts";
import type { Point } from "./geometry.ts";
import { countRoom, frameGraph, measureNode } from "./graph-frame.ts";
import { countFlaws } from "./place-nodes.ts";

/** Builds a network of the nodes n0, n1 and so on. Each channel's opener has three quarters. */
function buildNetwork(nodeCount: number, pairs: string): NetworkView {
  const channels = [...pairs.matchAll(/(\d+)-(\d+)/g)].map(
    ([, from, to], index) =>
      ({
        channelPoint: `c${index}`,
        from: `n${from}`,
        to: `n${to}`,
        fromBalance: 750_000,
        toBalance: 250_000,
        inFlight: 0,
      }) as ChannelView,
  );
  const nodes = Array.from({ length: nodeCount }, (_, index): NodeView => {
    const name = `n${index}`;
    const own = channels.filter(({ from, to }) => from === name || to === name);
    return {
      name,
      status: "ready",
      isOwn: index === 0,
      caption: "",
      details: undefined,
      instances: [],
      channels: own,
    };
  });
  return { nodes, channels };
}

const mesh =
  "0-1 0-2 0-3 0-4 1-2 2-3 3-4 1-5 2-5 3-5 2-6 3-6 5-6 6-7 6-8 6-9 4-7 3-7 2-7 4-9 7-9 8-9 5-8 1-8 5-10 8-10 9-10 7-11 9-11 10-11";
const buildTree = (count: number) =>
  buildNetwork(
    count,
    Array.from({ length: count - 1 }, (_, index) => `${Math.floor(index / 3)}-${index + 1}`).join(),
  );
const laptop = frameGraph(1066, 900, false);
const twelve = buildNetwork(12, mesh);
const arranged = arrange(toTopology(twelve), laptop);

function draw(view: NetworkView, selection: NetworkSelection, previous?: Arrangement) {
  const positions = toPositions(arrange(toTopology(view), laptop, previous), laptop);
  const boxes = new Map(
    view.nodes.map((node) => [
      node.name,
      { ...measureNode(node), ...(positions.get(node.name) as Point) },
    ]),
  );
  const lines = layOutChannels(view.channels, boxes, selection);
  return { lines, labels: labelChannels(lines, [...boxes.values()], selection.node === "n0") };
}

test("twelve nodes are placed the same way each time, with no channel behind a node", () => {
  const { overlapping, hidden, crossing } = countFlaws(
    toTopology(twelve),
    toPositions(arranged, laptop),
  );
  assert.deepEqual([overlapping, hidden], [0, 0]);
  assert.ok(crossing <= 10, `${crossing} crossings`);
  assert.deepEqual(arrange(toTopology(twelve), laptop), arranged);
});

test("as many nodes as a frame has room for stay inside it, and apart", () => {
  const frames = [laptop, frameGraph(1000, 650, true), frameGraph(368, 844, true)];
  const counts = frames.map((frame) => {
    const count = countRoom(frame, twelve.nodes.map(measureNode));
    const topology = toTopology(buildTree(count));
    const positions = toPositions(arrange(topology, frame), frame);
    assert.equal(countFlaws(topology, positions).overlapping, 0);
    for (const { x, y } of positions.values())
      assert.ok(Math.min(x - 36, y - 16, frame.width - x - 36, frame.height - y - 16) >= 0);
    return count;
  });
  assert.deepEqual(counts, [25, 18, 11]);
});

test("a new node, its first channel and its removal move no other node", () => {
  const added = arrange(toTopology(buildNetwork(13, mesh)), laptop, arranged);
  const topology = toTopology(buildNetwork(13, `${mesh} 12-1`));
  const linked = arrange(topology, laptop, added);
  const listOld = ({ peers }: Arrangement) => peers.slice(0, 11).map(({ x, y }) => [x, y]);
  for (const next of [added, linked, arrange(toTopology(twelve), laptop, linked)])
    assert.deepEqual(listOld(next), listOld(arranged));
  assert.equal(countFlaws(topology, toPositions(linked, laptop)).hidden, 0);
});

test("nodes return to their places after the window was short for a while", () => {
  const topology = toTopology(buildTree(7));
  const before = arrange(topology, laptop, arrange(toTopology(buildTree(5)), laptop));
  const short = arrange(topology, frameGraph(1066, 600, false), before);
  const list = ({ peers }: Arrangement) => peers.map(({ x, y }) => [x, y].map(Math.round));
  assert.deepEqual(list(arrange(topology, laptop, short)), list(before));
});

test("a node steps out of a row if its new channel would pass behind another node", () => {
  const peers = [500, 800].map((x, index) => ({
    name: `n${index + 1}`,
    x,
    y: laptop.anchor.y,
    degree: 2 - index,
  }));
  const triangle = toTopology(buildNetwork(3, "0-1 1-2 0-2"));
  const next = arrange(triangle, laptop, { own: "n0", area: laptop.area, peers });
  assert.deepEqual(next.peers[0], peers[0]);
  assert.equal(countFlaws(triangle, toPositions(next, laptop)).hidden, 0);
});

test("a channel is split by its balance, and starts at the selected node", () => {
  const getShare = (node: string) =>
    draw(buildNetwork(2, "0-1"), { node }).lines.map(
      ({ near, split, length }) => `${near} ${(split / length).toFixed(2)}`,
    );
  assert.deepEqual([getShare("n0"), getShare("n1")], [["n0 0.75"], ["n1 0.25"]]);
});

test("parallel channels run side by side, whoever opened them", () => {
  const { lines } = draw(buildNetwork(2, "0-1 1-0 0-1"), { node: "n0" });
  assert.deepEqual(
    lines.map(({ start }) => Math.round(start.y - laptop.anchor.y)),
    [-10, 0, 10],
  );
});

test("only the selection has figures: exact for the app's node, and rounded for a peer", () => {
  const read = (selection: NetworkSelection) =>
    draw(twelve, selection, arranged).labels.map(({ text }) => text);
  assert.deepEqual(read({ node: "n0" }), [
    ...Array(4).fill("750,000"),
    ...Array(4).fill("250,000"),
  ]);
  assert.deepEqual(read({ node: "n0", channel: "c1" }), ["750,000", "250,000"]);
  assert.deepEqual(read({ node: "n11" }), ["250k", "250k", "250k"]);
});

test("a large network is reduced to the app's node, the selection and its neighbours", () => {
  const listNames = (selection: NetworkSelection, limit: number) =>
    viewNeighbourhood(buildTree(50), selection, limit)
      .nodes.map(({ name }) => name)
      .join();
  assert.equal(listNames({ node: "n5" }, 10), "n0,n1,n5,n16,n17,n18");
  assert.equal(listNames({ node: "n5", channel: "c17" }, 1), "n0,n1,n5,n18");
  const { channels } = viewNeighbourhood(buildTree(50), { node: "n5" }, 1);
  assert.deepEqual(
    channels.map(({ from, to }) => `${from}-${to}`),
    ["n0-n1", "n1-n5"],
  );
});

test("a selection that is gone falls back to its node, and then to the app's", () => {
  assert.deepEqual(resolveSelection(twelve, { node: "n3", channel: "closed" }), { node: "n3" });
  assert.deepEqual(resolveSelection(twelve, { node: "removed" }), { node: "n0" });
});

test("a closing channel keeps its note beside a parallel one", () => {
  const note = { title: "Force-closing", detail: "1199 blocks" };
  const { nodes, channels } = buildNetwork(2, "0-1 0-1");
  const boxes = new Map(
    nodes.map((node, index) => [node.name, { ...measureNode(node), x: 330 * index, y: 0 }]),
  );
  const closing = channels.with(0, { ...(channels[0] as ChannelView), note });
  const lines = layOutChannels(closing, boxes, { node: "n0" });
  const labels = labelChannels(lines, [...boxes.values()], true);
  assert.match(labels.find(({ kind }) => kind === "note")?.text ?? "", /^Force-closing/);
});
