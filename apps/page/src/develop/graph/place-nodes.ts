import { createSeededRandom } from "@leaderlab/clock";
import { forceCollide, forceLink, forceManyBody, forceSimulation } from "d3-force";
import { crosses, overlaps, type Point, passesThrough, type Segment } from "./geometry.ts";
import type { GraphFrame, NodeShape } from "./graph-frame.ts";

/** The nodes, with the app's first and the others oldest first, and the pairs that have a channel. */
export interface Topology {
  readonly nodes: readonly NodeShape[];
  readonly pairs: readonly (readonly [string, string])[];
}

/** The centres of nodes, by name. */
export type Positions = ReadonlyMap<string, Point>;

/** A node as d3-force moves it. `fx` and `fy` pin it. */
interface Body extends NodeShape {
  x: number;
  y: number;
  vx: number;
  vy: number;
  fx?: number;
  fy?: number;
}

interface Link {
  readonly source: Body;
  readonly target: Body;
}

/** A force layout ends in a local minimum, so the best of several starts is taken. */
const starts = 12;
const ticks = 150;
/** How far a node's centre should be from other nodes' channels, in pixels. */
const clearance = 60;

/** Places the nodes, the same way each time. Those in `kept` do not move. */
export function placeNodes(topology: Topology, frame: GraphFrame, kept: Positions): Positions {
  const attempts = kept.size > 0 ? 2 * starts : starts;
  let best = { positions: kept, clutter: Number.POSITIVE_INFINITY };
  for (let seed = 0; seed < attempts && best.clutter > 0; seed++) {
    const positions = settle(topology, frame, kept, seed);
    const clutter = measureClutter(topology, positions);
    if (clutter < best.clutter) best = { positions, clutter };
  }
  return best.positions;
}

/** Counts nodes that overlap, channels that pass behind a node, and channels that cross. */
export function countFlaws({ nodes, pairs }: Topology, positions: Positions) {
  const locate = (name: string) => positions.get(name) as Point;
  const boxes = nodes.map((node) => ({ ...node, ...locate(node.name) }));
  const toSegment = ([from, to]: readonly [string, string]): Segment => [locate(from), locate(to)];
  const countPairs = <Item>(items: readonly Item[], test: (a: Item, b: Item) => boolean) =>
    items.flatMap((a, index) => items.slice(0, index).filter((b) => test(a, b))).length;
  const hidden = pairs.filter((pair) =>
    boxes.some((box) => !pair.includes(box.name) && passesThrough(toSegment(pair), box)),
  );
  return {
    overlapping: countPairs(boxes, overlaps),
    hidden: hidden.length,
    crossing: countPairs(pairs.map(toSegment), crosses),
  };
}

/** Weighs a layout's flaws by how much each misleads. Lower is better. */
export function measureClutter(topology: Topology, positions: Positions): number {
  const { overlapping, hidden, crossing } = countFlaws(topology, positions);
  return 1000 * overlapping + 10 * hidden + crossing;
}

function settle(
  { nodes, pairs }: Topology,
  frame: GraphFrame,
  kept: Positions,
  seed: number,
): Positions {
  const { area, anchor } = frame;
  const random = createSeededRandom(seed);
  const scatter = (size: number) => (random.nextFloat() - 0.5) * size;
  const bodies: Body[] = nodes.map((node) => ({
    ...node,
    x: area.x + scatter(area.width),
    y: area.y + scatter(area.height),
    vx: 0,
    vy: 0,
  }));
  const find = (name: string) => bodies.find((body) => body.name === name) as Body;
  const links = pairs.map(([from, to]) => ({ source: find(from), target: find(to) }));
  if (kept.size === 0) findShape(bodies, links, frame);
  for (const [index, body] of bodies.entries()) {
    const pin = index === 0 ? anchor : kept.get(body.name);
    if (pin !== undefined) Object.assign(body, { fx: pin.x, fy: pin.y });
  }
  // Among nodes that cannot make room, the later starts also try the narrow gaps.
  const spacing = Math.min(
    seed < starts ? 90 : 0,
    0.42 * Math.sqrt((area.width * area.height) / bodies.length),
  );
  const simulation = forceSimulation(bodies)
    .force("link", forceLink(links).distance(230).strength(0.02))
    .force("clear", (alpha) => clearChannels(bodies, links, alpha))
    .force(
      "collide",
      forceCollide<Body>(({ width }) => Math.max(spacing, width / 2 + 8)),
    )
    .stop();
  const free = bodies.filter(({ fx }) => fx === undefined);
  for (let tick = 0; tick < ticks; tick++) {
    simulation.tick();
    for (const body of free) {
      body.x = confine(body.x, area.x, area.width - body.width);
      body.y = confine(body.y, area.y, area.height - body.height);
    }
  }
  return new Map(bodies.map(({ name, x, y }) => [name, { x: Math.round(x), y: Math.round(y) }]));
}

function confine(value: number, middle: number, range: number): number {
  return Math.max(middle - range / 2, Math.min(middle + range / 2, value));
}

/** Untangles the network without bounds, then turns it away from the app and fits it to the area. */
function findShape(bodies: Body[], links: Link[], { area, isUpright }: GraphFrame): void {
  const [first, ...others] = bodies;
  if (first === undefined) return;
  forceSimulation(bodies)
    .force("link", forceLink(links).distance(150))
    // Without a limit, nodes that have no channel would drift off and squeeze the others.
    .force("charge", forceManyBody().strength(-1500).distanceMax(600))
    .stop()
    .tick(ticks);
  const dx = others.reduce((sum, { x }) => sum + x - first.x, 0);
  const dy = others.reduce((sum, { y }) => sum + y - first.y, 0);
  for (const body of bodies) {
    const [along, across] = [body.x * dx + body.y * dy, body.y * dx - body.x * dy];
    Object.assign(body, isUpright ? { x: across, y: along } : { x: along, y: across });
    Object.assign(body, { vx: 0, vy: 0 });
  }
  for (const [axis, size] of [
    ["x", area.width],
    ["y", Math.min(area.height, 60 * others.length)],
  ] as const) {
    const values = others.map((body) => body[axis]);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    for (const body of others)
      body[axis] = area[axis] + (high > low ? (body[axis] - low) / (high - low) - 0.5 : 0) * size;
  }
}

/** Pushes nodes off the channels of other nodes. d3-force has no such force. */
function clearChannels(bodies: readonly Body[], links: readonly Link[], alpha: number): void {
  const push = (body: Body, x: number, y: number, strength: number) => {
    body.vx += x * strength;
    body.vy += y * strength;
  };
  for (const { source, target } of links) {
    const dx = target.x - source.x;
    const dy = target.y - source.y;
    for (const body of bodies) {
      const along = ((body.x - source.x) * dx + (body.y - source.y) * dy) / (dx * dx + dy * dy);
      const isBeside = along > 0 && along < 1;
      if (!isBeside) continue;
      const x = body.x - source.x - along * dx;
      const y = body.y - source.y - along * dy;
      const distance = Math.sqrt(x * x + y * y) || 1;
      if (distance >= clearance) continue;
      const strength = (clearance / distance - 1) * Math.sqrt(alpha) * 0.3;
      push(body, x, y, strength);
      push(source, x, y, (along - 1) * strength);
      push(target, x, y, -along * strength);
    }
  }
}
