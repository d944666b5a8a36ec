import { Graph, layout } from "@dagrejs/dagre";
import { distance, type Point } from "./geometry.ts";

/** What the layout depends on. Balances and states are not part of it. */
export interface Topology {
  /** The names of the nodes. The app is attached to the first. */
  readonly nodes: readonly string[];
  /** Oldest first. */
  readonly channels: readonly { readonly id: string; readonly from: string; readonly to: string }[];
}

/** Each node's column (`x`) and row (`y`). */
export type Cells = ReadonlyMap<string, Point>;

const swapRounds = 4;

/** Arranges the nodes in a grid, as near as its size allows to where dagre puts them. */
export function arrangeNodes(topology: Topology, columns: number): Cells {
  const rows = Math.max(2, Math.ceil(topology.nodes.length / columns));
  const free = listCells(columns, rows);
  const cells = new Map<string, Point>();
  const layered = layOutInLayers(topology);
  for (const [name, wanted] of layered) {
    // A single column lists the layers one after another.
    const cost = (cell: Point) => (columns === 1 ? 0 : distance(cell, wanted));
    const nearest = free.reduce((best, cell) => (cost(cell) < cost(best) ? cell : best));
    cells.set(name, nearest);
    free.splice(free.indexOf(nearest), 1);
  }
  const hasFit = layered.every(
    ([name, wanted]) => distance(cells.get(name) as Point, wanted) === 0,
  );
  if (!hasFit) shortenChannels(cells, topology);
  return extendCells(cells, topology.nodes, columns);
}

/**
 * Swaps nodes while that shortens the channels, because folding the layers into the grid separates
 * neighbors. The first node stays next to the app.
 */
function shortenChannels(cells: Map<string, Point>, { channels }: Topology): void {
  const names = [...cells.keys()].slice(1);
  const locate = (name: string) => cells.get(name) ?? { x: 0, y: 0 };
  const measure = (links: Topology["channels"]) =>
    links.reduce((total, { from, to }) => total + distance(locate(from), locate(to)), 0);
  const swap = (a: string, b: string) => {
    const cell = locate(a);
    cells.set(a, locate(b)).set(b, cell);
  };
  for (let round = 0; round < swapRounds; round++) {
    for (const [index, a] of names.entries()) {
      for (const b of names.slice(index + 1)) {
        const links = channels.filter(
          ({ from, to }) => from === a || from === b || to === a || to === b,
        );
        const before = measure(links);
        swap(a, b);
        if (measure(links) >= before) swap(a, b);
      }
    }
  }
}

/** Keeps the cells that nodes already have, and gives the first free ones to the others. */
export function extendCells(cells: Cells, nodes: readonly string[], columns: number): Cells {
  const kept = new Map([...cells].filter(([name, { x }]) => nodes.includes(name) && x < columns));
  const taken = [...kept.values()];
  const free = listCells(columns, nodes.length).filter((cell) =>
    taken.every((other) => distance(cell, other) > 0),
  );
  return new Map(nodes.map((name) => [name, kept.get(name) ?? (free.shift() as Point)]));
}

function listCells(columns: number, rows: number): Point[] {
  return Array.from({ length: columns * rows }, (_, index) => ({
    x: index % columns,
    y: Math.floor(index / columns),
  }));
}

/**
 * Returns a cell in an unbounded grid for each node that the first node can reach, layer by layer.
 * The column is the number of hops, and dagre orders each column so that few channels cross.
 */
function layOutInLayers(topology: Topology): readonly (readonly [string, Point])[] {
  const hops = countHops(topology);
  const graph = new Graph().setGraph({ rankdir: "LR" });
  // dagre keeps nodes in plain objects, where a name such as `constructor` would not be safe.
  const toId = (name: string) => `node ${name}`;
  for (const name of hops.keys()) graph.setNode(toId(name), { width: 1, height: 1 });
  for (const { from, to } of topology.channels) {
    const step = (hops.get(to) ?? 0) - (hops.get(from) ?? 0);
    if (step > 0) graph.setEdge(toId(from), toId(to), {});
    if (step < 0) graph.setEdge(toId(to), toId(from), {});
  }
  layout(graph);
  // dagre stacks a layer from the bottom up, and older nodes should come first.
  const placed = [...hops]
    .map(([name, x]) => ({ name, x, y: -Number(graph.node(toId(name)).y) }))
    .sort((a, b) => a.x - b.x || a.y - b.y);
  return placed.map(({ name, x }, index) => {
    const y = index - placed.findIndex((other) => other.x === x);
    return [name, { x, y }];
  });
}

/** Returns the number of hops from the first node to each node that it can reach. */
function countHops({ nodes, channels }: Topology): ReadonlyMap<string, number> {
  const hops = new Map(nodes.slice(0, 1).map((name) => [name, 0]));
  for (const [name, count] of hops) {
    for (const { from, to } of channels) {
      const neighbor = from === name ? to : to === name ? from : undefined;
      if (neighbor !== undefined && !hops.has(neighbor)) hops.set(neighbor, count + 1);
    }
  }
  return hops;
}
