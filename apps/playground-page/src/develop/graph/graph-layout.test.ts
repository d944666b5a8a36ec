import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { getSeeds } from "@leaderlab/clock/testing";
import { distance, getNodeBox, inflate, overlaps, type Point, type Rect } from "./geometry.ts";
import { type GraphLayout, layOutGraph } from "./graph-layout.ts";
import { getEnds } from "./place-bars.ts";
import type { Topology } from "./place-nodes.ts";

/** The room for the graph on screens of 390, 768, 1366 and 1440 pixels. */
const widths = [368, 746, 998, 1055];

/** Parses channels such as `lnd:bob bob:carol`. */
function network(nodes: string, channels: string): Topology {
  const pairs = channels.split(" ").filter(Boolean);
  return {
    nodes: nodes.split(" "),
    channels: pairs.map((pair, index) => {
      const [from = "", to = ""] = pair.split(":");
      return { id: `${pair}#${index}`, from, to };
    }),
  };
}

function randomNetwork(seed: number, nodeCount: number, channelCount: number): Topology {
  const random = createSeededRandom(seed);
  const below = (limit: number) => Math.floor(random.nextFloat() * limit);
  const channels = Array.from({ length: channelCount }, () => {
    const from = below(nodeCount);
    return `n${from}:n${(from + 1 + below(nodeCount - 1)) % nodeCount}`;
  });
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  return network(nodes.join(" "), channels.join(" "));
}

function listSegments(wire: readonly Point[]): readonly Rect[] {
  return wire.slice(1).map((end, index) => {
    const start = wire[index] as Point;
    assert.ok(start.x === end.x || start.y === end.y, "a wire is orthogonal");
    const [xs, ys] = [
      [start.x, end.x],
      [start.y, end.y],
    ];
    const [left, right] = [Math.min(...xs), Math.max(...xs)];
    return { left, right, top: Math.min(...ys), bottom: Math.max(...ys) };
  });
}

/** Asserts that no boxes overlap, and that each wire joins its bar to its node and avoids boxes. */
function assertReadable(topology: Topology, layout: GraphLayout): void {
  const boxes = [layout.app, ...layout.nodes.values()].map(getNodeBox);
  boxes.push(...[...layout.channels.values()].map(({ box }) => box));
  assert.equal(boxes.length, 1 + topology.nodes.length + topology.channels.length);
  for (const [index, box] of boxes.entries()) {
    const { left, top, right, bottom } = box;
    assert.ok(left >= 0 && top >= 0 && right <= layout.grid.width && bottom <= layout.height);
    const collisions = boxes.slice(index + 1).filter((other) => overlaps(inflate(box, 3), other));
    assert.deepEqual(collisions, []);
  }
  for (const { id, from, to } of topology.channels) {
    const channel = layout.channels.get(id) ?? assert.fail(id);
    for (const [side, name] of [from, to].entries()) {
      const wire = channel.wires[side] ?? assert.fail(id);
      const { x, y } = wire.at(-1) as Point;
      const node = getNodeBox(layout.nodes.get(name) as Point);
      assert.deepEqual(wire[0], getEnds(channel)[side]);
      assert.ok(overlaps(inflate(node, 1), { left: x, right: x, top: y, bottom: y }), id);
      const crossed = listSegments(wire).filter((line) => boxes.some((box) => overlaps(box, line)));
      assert.deepEqual(crossed, [], id);
    }
  }
}

const listBars = ({ channels }: GraphLayout) =>
  new Map([...channels].map(([id, { center }]) => [id, center]));

test("12 nodes and 30 channels fit the width, and no box or wire covers a box", () => {
  for (const seed of getSeeds(8)) {
    const width = widths[seed % widths.length] as number;
    const topology = randomNetwork(seed, 12, 30);
    const layout = layOutGraph(topology, width);
    assert.equal(layout.grid.width, width);
    assertReadable(topology, layout);
    if (width > 900) assert.ok(layout.height < 1200, `${layout.height} px high`);
  }
});

test("on a laptop, no two channels of 30 share a stretch of wire", () => {
  const layout = layOutGraph(randomNetwork(1, 12, 30), 1055);
  const lines = [...layout.channels.values()].flatMap(({ wires }) => wires.flatMap(listSegments));
  const shared = lines.filter((a, index) =>
    lines.slice(index + 1).some((b) => {
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      return width >= 0 && height >= 0 && width + height > 0;
    }),
  );
  assert.deepEqual(shared, []);
});

test("parallel channels, a star and nodes without channels are readable too", () => {
  const topologies = [
    network("lnd", ""),
    network("lnd bob", "lnd:bob bob:lnd ".repeat(4)),
    network("lnd a b c d e f g h", "lnd:a lnd:b lnd:c lnd:d lnd:e lnd:f lnd:g lnd:h"),
    network("lnd constructor a b", "lnd:constructor a:b"),
  ];
  for (const topology of topologies) {
    for (const width of [300, 560, ...widths])
      assertReadable(topology, layOutGraph(topology, width));
  }
});

test("nodes and bars stay where they are while channels open and close", () => {
  const { nodes, channels } = randomNetwork(3, 12, 30);
  for (const width of [368, 1055]) {
    let previous = layOutGraph({ nodes, channels: channels.slice(0, 8) }, width);
    for (const [first, last] of [
      [0, 9],
      [0, 30],
      [5, 30],
      [20, 25],
    ]) {
      const topology = { nodes, channels: channels.slice(first, last) };
      const layout = layOutGraph(topology, width, previous);
      assertReadable(topology, layout);
      assert.deepEqual([layout.app, layout.nodes], [previous.app, previous.nodes]);
      const before = listBars(previous);
      for (const [id, center] of listBars(layout))
        assert.deepEqual(center, before.get(id) ?? center);
      previous = layout;
    }
  }
});

test("a new node takes a free cell, and the others keep theirs until they are rearranged", () => {
  const before = layOutGraph(network("lnd bob", "lnd:bob"), 1055);
  const grown = network("lnd bob carol", "lnd:bob lnd:carol");
  const after = layOutGraph(grown, 1055, before);
  assert.deepEqual([...after.cells], [...before.cells, ["carol", { x: 2, y: 0 }]]);
  assert.equal(after.canRearrange, true);
  const rearranged = layOutGraph(grown, 1055);
  assert.deepEqual(rearranged.cells.get("carol"), { x: 1, y: 1 });
  assert.equal(rearranged.canRearrange, false);
});

test("a line of nodes has straight wires: in a row on a laptop, and in a column on a phone", () => {
  for (const width of [368, 1055]) {
    const layout = layOutGraph(network("lnd carol bob", "bob:lnd bob:carol"), width);
    const [lnd, bob, carol] = ["lnd", "bob", "carol"].map(
      (name) => layout.nodes.get(name) as Point,
    );
    const axis = width < 400 ? "x" : "y";
    assert.equal(new Set([layout.app, lnd, bob, carol].map((point) => point?.[axis])).size, 1);
    assert.ok(lnd && bob && carol && distance(lnd, bob) < distance(lnd, carol));
    const channels = [...layout.channels.values()];
    assert.deepEqual(
      channels.map(({ isReversed, wires }) => [isReversed, ...wires.map(({ length }) => length)]),
      [
        [true, 2, 2],
        [false, 2, 2],
      ],
    );
  }
});

test("neighbors in the last column have a straight channel, with its text on the left", () => {
  const topology = network("lnd a b c", "lnd:a lnd:b a:c b:c");
  const layout = layOutGraph(topology, 660);
  assertReadable(topology, layout);
  const wires = [...layout.channels.values()].flatMap((channel) => channel.wires);
  assert.deepEqual(new Set(wires.map(({ length }) => length)), new Set([2]));
});
