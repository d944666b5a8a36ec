import { distance, getNodeBox, inflate, overlaps, type Point, type Rect } from "./geometry.ts";
import type { Grid } from "./grid.ts";

/** The position of a channel's balance bar. */
export interface Bar {
  readonly center: Point;
  readonly isVertical: boolean;
  readonly length: number;
  /** The area of the bar and its text. */
  readonly box: Rect;
  /** Whether the side that opened the channel is at the right or bottom end. */
  readonly isReversed: boolean;
}

/** A channel, with the centers of its nodes. */
export interface Link {
  readonly id: string;
  readonly from: Point;
  readonly to: Point;
}

interface BarOptions {
  readonly grid: Grid;
  readonly app: Point;
  /** The centers of the nodes. The first is the grid's first cell. */
  readonly nodes: readonly Point[];
  /** The bars that stay where they are, by channel. */
  readonly kept: ReadonlyMap<string, Bar>;
}

const verticalLength = 80;
/** The room beside a vertical bar for its text. */
const textWidth = 105;
/** The distance from a single column of nodes to the second column of bars. */
const secondColumnOffset = 150;
/** What a slot's drawbacks cost, in pixels of wire. */
const penalties = { bend: 40, uTurn: 120, betweenOthers: 500 };

/** Gives each channel the free slot that needs the least wire. Slots never overlap. */
export function placeBars(links: readonly Link[], options: BarOptions): ReadonlyMap<string, Bar> {
  const bars = new Map<string, Bar>();
  let free = listSlots(options, links.length);
  const take = (id: string, bar: Bar) => {
    bars.set(id, bar);
    const footprint = getFootprint(bar);
    free = free.filter((slot) => !overlaps(getFootprint(slot), footprint));
  };
  for (const { id } of links) {
    const bar = options.kept.get(id);
    const isFree = bar && free.some(({ center }) => distance(center, bar.center) === 0);
    if (isFree) take(id, bar);
  }
  // Neighbors choose first, because only one slot gives them straight wires.
  const unplaced = links
    .filter(({ id }) => !bars.has(id))
    .sort((a, b) => distance(a.from, a.to) - distance(b.from, b.to));
  for (const link of unplaced) {
    const rated = free
      .flatMap((slot) => [slot, { ...slot, isReversed: true }])
      .map((bar) => ({ bar, cost: rate(bar, link, options) }));
    take(link.id, rated.reduce((best, next) => (next.cost < best.cost ? next : best)).bar);
  }
  return bars;
}

/** Returns the points `beyond` pixels past a bar's ends: first the opener's, then the other's. */
export function getEnds(bar: Bar, beyond = 0): readonly [Point, Point] {
  const { x, y } = bar.center;
  const reach = (bar.length / 2 + beyond) * (bar.isReversed ? -1 : 1);
  const at = (offset: number) => (bar.isVertical ? { x, y: y + offset } : { x: x + offset, y });
  return [at(-reach), at(reach)];
}

/** Returns a bar's box with the room that its wires need. */
function getFootprint({ box, isVertical }: Bar): Rect {
  const room = isVertical ? { top: box.top - 12, bottom: box.bottom + 12 } : {};
  return inflate({ ...box, ...room }, 2);
}

/** Lists the slots between the nodes, and enough below them for `count` more bars. */
function listSlots({ grid, app, nodes }: BarOptions, count: number): Bar[] {
  const { x: left, y: top } = nodes[0] ?? app;
  const right = Math.max(left + grid.columnPitch, ...nodes.map(({ x }) => x));
  const lastRow = Math.max(...nodes.map(({ y }) => y));
  const slots: Bar[] = [];
  if (grid.columns === 1) {
    for (const y of range(top, lastRow + (count + 1) * 120, 40)) {
      slots.push(toVerticalSlot(left, y), toVerticalSlot(left + secondColumnOffset, y));
    }
  } else {
    const first = grid.isAppAbove ? top - grid.barPitch : top;
    for (const y of range(first, lastRow + (count + 1) * grid.barPitch, grid.barPitch)) {
      const gaps = range(left + grid.columnPitch / 2, right, grid.columnPitch);
      slots.push(...gaps.map((x) => toHorizontalSlot(x, y, grid.barLength)));
    }
    for (const y of range(top + grid.rowPitch / 2, lastRow, grid.rowPitch)) {
      for (const x of range(left, right, grid.columnPitch)) {
        slots.push(toVerticalSlot(x, y, x + textWidth > grid.width ? "left" : "right"));
      }
    }
  }
  const boxes = [app, ...nodes].map(getNodeBox);
  return slots.filter(
    (slot) => slot.box.right <= grid.width && !boxes.some((b) => overlaps(b, getFootprint(slot))),
  );
}

function toHorizontalSlot(x: number, y: number, length: number): Bar {
  const box = { left: x - length / 2, top: y - 24, right: x + length / 2, bottom: y + 24 };
  return { center: { x, y }, isVertical: false, length, box, isReversed: false };
}

function toVerticalSlot(x: number, y: number, textSide: "left" | "right" = "right"): Bar {
  const length = verticalLength;
  const [left, right] = textSide === "left" ? [x - textWidth, x + 22] : [x - 22, x + textWidth];
  const box = { left, top: y - length / 2, right, bottom: y + length / 2 };
  return { center: { x, y }, isVertical: true, length, box, isReversed: false };
}

/** Estimates how hard a channel is to follow if its bar is here. */
function rate(bar: Bar, { from, to }: Link, { grid, nodes }: BarOptions): number {
  const [along, across] = bar.isVertical ? (["y", "x"] as const) : (["x", "y"] as const);
  const rateWire = (end: Point, node: Point) => {
    const isBehind = (node[along] - end[along]) * (end[along] - bar.center[along]) < 0;
    const isAligned = node[across] === end[across];
    return distance(end, node) + (isBehind ? penalties.uTurn : isAligned ? 0 : penalties.bend);
  };
  const [fromEnd, toEnd] = getEnds(bar);
  const pitch = bar.isVertical ? grid.rowPitch : grid.columnPitch;
  const neighbors = nodes.filter(
    (node) => node[across] === bar.center[across] && distance(node, bar.center) < pitch,
  );
  const isBetweenOthers =
    neighbors.length === 2 && neighbors.some((node) => node !== from && node !== to);
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  return (
    bar.length +
    rateWire(fromEnd, from) +
    rateWire(toEnd, to) +
    (isBetweenOthers ? penalties.betweenOthers : 0) +
    distance(bar.center, middle) / 10
  );
}

/** Returns the numbers from `first` up to and including `last`. */
function range(first: number, last: number, step: number): number[] {
  const length = Math.max(0, Math.floor((last - first) / step) + 1);
  return Array.from({ length }, (_, index) => first + index * step);
}
