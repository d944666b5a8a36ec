/**
 * Lays out the network graph. dagre arranges the nodes once, and they then stay in their cells. It
 * cannot route around fixed nodes, so the channels are placed and routed here.
 *
 * The page loads this module on demand, as `graph-layout.js`.
 */
import { distance, getNodeBox, type Point } from "./geometry.ts";
import { chooseGrid, type Grid, locateOrigin } from "./grid.ts";
import { type Bar, getEnds, type Link, placeBars } from "./place-bars.ts";
import { arrangeNodes, type Cells, extendCells, type Topology } from "./place-nodes.ts";
import { dropStraightPoints, WireRouter } from "./wire-router.ts";

/** Where a channel is drawn. */
export interface ChannelLayout extends Bar {
  /** The lines from the bar to the node that opened the channel, and to the other node. */
  readonly wires: readonly (readonly Point[])[];
}

export interface GraphLayout {
  readonly grid: Grid;
  readonly height: number;
  readonly cells: Cells;
  /** Whether a new layout would put the nodes elsewhere. */
  readonly canRearrange: boolean;
  /** The center of the app's box. */
  readonly app: Point;
  /** The center of each node's box, by name. */
  readonly nodes: ReadonlyMap<string, Point>;
  readonly channels: ReadonlyMap<string, ChannelLayout>;
}

/** The part of a layout that is enough to put the nodes back. */
export interface NodePositions {
  readonly grid: Pick<Grid, "width" | "columns">;
  readonly cells: Cells;
}

/** The room below the lowest box: for wires, and then as a margin. */
const wireMargin = 80;
const bottomMargin = 20;

/** Lays out a network. Given the `previous` layout, nodes and bars stay where they were. */
export function layOutGraph(
  topology: Topology,
  width: number,
  previous?: GraphLayout | NodePositions,
): GraphLayout {
  const grid = chooseGrid(width, topology.nodes.length);
  const arranged = arrangeNodes(topology, grid.columns);
  const keepsCells =
    previous !== undefined &&
    (previous.grid.width === grid.width || previous.grid.columns === grid.columns) &&
    previous.cells.keys().next().value === topology.nodes[0];
  const cells = keepsCells ? extendCells(previous.cells, topology.nodes, grid.columns) : arranged;
  const usedColumns = Math.max(0, ...[...cells.values()].map(({ x }) => x)) + 1;
  const { app, origin } = locateOrigin(grid, usedColumns);
  const nodes = new Map<string, Point>();
  for (const [name, { x, y }] of cells) {
    nodes.set(name, { x: origin.x + x * grid.columnPitch, y: origin.y + y * grid.rowPitch });
  }
  const links = topology.channels.map(({ id, from, to }) => ({
    id,
    from: nodes.get(from) ?? origin,
    to: nodes.get(to) ?? origin,
  }));
  const drawn = previous && "channels" in previous ? previous : undefined;
  const keepsBars = drawn?.grid.width === grid.width && !haveMoved(drawn.nodes, nodes);
  const kept = keepsBars ? drawn.channels : new Map();
  const centers = [...nodes.values()];
  const bars = placeBars(links, { grid, app, nodes: centers, kept });
  const appBox = getNodeBox(app);
  const boxes = [
    // The app's box includes its link to the first node.
    { ...appBox, ...(grid.isAppAbove ? { bottom: origin.y - 40 } : { right: origin.x - 50 }) },
    ...centers.map(getNodeBox),
    ...[...bars.values()].map(({ box }) => box),
  ];
  const bottom = Math.max(...boxes.map((box) => box.bottom));
  const channels = routeWires(links, bars, new WireRouter(grid.width, bottom + wireMargin, boxes));
  const corners = [...channels.values()].flatMap(({ wires }) => wires.flat());
  const height = Math.max(bottom, ...corners.map(({ y }) => y)) + bottomMargin;
  return { grid, height, cells, canRearrange: haveMoved(cells, arranged), app, nodes, channels };
}

function haveMoved(before: Cells, after: Cells): boolean {
  return [...after].some(([name, point]) => distance(before.get(name) ?? point, point) > 0);
}

/** Connects both ends of each bar to their nodes. Short wires go first, to keep them straight. */
function routeWires(
  links: readonly Link[],
  bars: ReadonlyMap<string, Bar>,
  router: WireRouter,
): ReadonlyMap<string, ChannelLayout> {
  const channels = new Map<string, ChannelLayout>();
  const pending = links.flatMap(({ id, from, to }) => {
    const bar = bars.get(id) as Bar;
    const wires: (readonly Point[])[] = [];
    channels.set(id, { ...bar, wires });
    // A wire starts at the first lattice point that is clear of the bar.
    const starts = getEnds(bar, bar.isVertical ? 10 : 5);
    return ([0, 1] as const).map((side) => ({
      wires,
      side,
      end: getEnds(bar)[side],
      start: { ...starts[side], isVertical: bar.isVertical },
      node: side === 0 ? from : to,
    }));
  });
  for (const { start } of pending) router.reserve(start);
  pending.sort((a, b) => distance(a.start, a.node) - distance(b.start, b.node));
  for (const { wires, side, end, start, node } of pending) {
    wires[side] = dropStraightPoints([end, ...router.route(start, node)]);
  }
  return channels;
}
