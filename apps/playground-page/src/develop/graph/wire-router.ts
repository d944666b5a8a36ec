import { distance, getNodeBox, inflate, type Point, type Rect, wireSpacing } from "./geometry.ts";

/** What a wire avoids, in steps of detour. */
const costs = { nearBox: 1, crossing: 3, bend: 5, overlap: 25, reserved: 60, insideBox: 500 };

/** The start of a wire. A wire that leaves a bar must begin along the bar's axis. */
export interface WireStart extends Point {
  readonly isVertical: boolean;
}

/**
 * Routes orthogonal wires around boxes with A*, on a lattice of `wireSpacing`. Later wires avoid
 * earlier ones. Everything is a cost and nothing is forbidden, so there is always a route.
 *
 * A search state is twice the index of a lattice point, plus 1 if the wire is vertical there.
 */
export class WireRouter {
  readonly #columns: number;
  readonly #rows: number;
  /** The cost of entering each state. */
  readonly #penalties: Uint16Array;

  constructor(width: number, height: number, boxes: readonly Rect[]) {
    this.#columns = Math.floor(width / wireSpacing);
    this.#rows = Math.floor(height / wireSpacing);
    this.#penalties = new Uint16Array(this.#columns * this.#rows * 2);
    for (const box of boxes) {
      this.#penalize(inflate(box, wireSpacing - 1), costs.nearBox);
      this.#penalize(inflate(box, 3), costs.insideBox);
    }
  }

  /** Keeps other wires away from the point at which a wire will start. */
  reserve({ x, y }: Point): void {
    this.#penalize({ left: x, top: y, right: x, bottom: y }, costs.reserved);
  }

  /** Returns the corners of a wire from `start` to the border of the node at `target`. */
  route(start: WireStart, target: Point): readonly Point[] {
    const box = getNodeBox(target);
    const states = this.#search(start, target, box);
    const points = states.map((state) => this.#toPoint(state));
    const count = points.findIndex((point) => contains(box, point));
    for (const [index, state] of states.slice(0, count).entries()) {
      const isCorner = (states[index + 1] ?? state) % 2 !== state % 2;
      this.#add(state, costs.overlap);
      this.#add(state ^ 1, isCorner ? costs.overlap : costs.crossing);
    }
    const { x, y } = points[count - 1] ?? start;
    const border = { x: clamp(x, box.left, box.right), y: clamp(y, box.top, box.bottom) };
    return dropStraightPoints([...points.slice(0, count), border]);
  }

  /** Returns the states of the cheapest path to the center of `box`. */
  #search(start: WireStart, target: Point, box: Rect): readonly number[] {
    const first = this.#toState(start) + Number(start.isVertical);
    const spent = new Int32Array(this.#penalties.length).fill(2 ** 30);
    const parents = new Int32Array(spent.length).fill(-1);
    const estimate = (point: Point) => distance(point, target) / wireSpacing;
    // Costs are small integers, so the priority queue is an array of buckets.
    const buckets: number[][] = [];
    const reach = (state: number, point: Point, cost: number, parent: number) => {
      if (cost >= (spent[state] ?? 0)) return;
      spent[state] = cost;
      parents[state] = parent;
      const priority = cost + estimate(point);
      const bucket = buckets[priority] ?? [];
      bucket.push(state);
      buckets[priority] = bucket;
    };
    reach(first, start, 0, -1);
    for (let priority = 0; priority < buckets.length; priority++) {
      for (const state of buckets[priority] ?? []) {
        const point = this.#toPoint(state);
        const cost = spent[state] ?? 0;
        if (cost + estimate(point) < priority) continue;
        if (estimate(point) === 0) return tracePath(parents, state);
        for (const next of this.#listNeighbors(point)) {
          const nextState = this.#toState(next) + Number(next.x === point.x);
          const isBend = nextState % 2 !== state % 2;
          // A bend on top of another wire would look like a junction.
          const isFree = state === first || contains(box, point);
          const bend = isBend ? costs.bend + (isFree ? 0 : (this.#penalties[state ^ 1] ?? 0)) : 0;
          const penalty = contains(box, next)
            ? rateInside(box, next)
            : (this.#penalties[nextState] ?? 0);
          reach(nextState, next, cost + 1 + bend + penalty, state);
        }
      }
    }
    throw new RangeError("the wire's target is outside the graph");
  }

  #listNeighbors({ x, y }: Point): readonly Point[] {
    const neighbors: Point[] = [];
    if (x > wireSpacing) neighbors.push({ x: x - wireSpacing, y });
    if (y > wireSpacing) neighbors.push({ x, y: y - wireSpacing });
    if (x < (this.#columns - 1) * wireSpacing) neighbors.push({ x: x + wireSpacing, y });
    if (y < (this.#rows - 1) * wireSpacing) neighbors.push({ x, y: y + wireSpacing });
    return neighbors;
  }

  #penalize({ left, top, right, bottom }: Rect, cost: number): void {
    const roundUp = (value: number) => Math.max(0, Math.ceil(value / wireSpacing)) * wireSpacing;
    const maxX = Math.min(right, (this.#columns - 1) * wireSpacing);
    for (let y = roundUp(top); y <= bottom; y += wireSpacing) {
      for (let x = roundUp(left); x <= maxX; x += wireSpacing) {
        this.#add(this.#toState({ x, y }), cost);
        this.#add(this.#toState({ x, y }) + 1, cost);
      }
    }
  }

  #add(state: number, cost: number): void {
    this.#penalties[state] = (this.#penalties[state] ?? 0) + cost;
  }

  #toState({ x, y }: Point): number {
    return ((y * this.#columns + x) / wireSpacing) * 2;
  }

  #toPoint(state: number): Point {
    const index = state >> 1;
    const row = Math.floor(index / this.#columns);
    return { x: (index % this.#columns) * wireSpacing, y: row * wireSpacing };
  }
}

/** A wire moves freely inside its own node, but should not enter at a rounded corner. */
function rateInside({ left, top, right, bottom }: Rect, { x, y }: Point): number {
  const isNear = (a: number, b: number) => Math.min(a, b) < wireSpacing;
  return isNear(x - left, right - x) && isNear(y - top, bottom - y) ? costs.bend + 2 : 0;
}

function tracePath(parents: Int32Array, last: number): readonly number[] {
  const path: number[] = [];
  for (let state = last; state >= 0; state = parents[state] ?? -1) path.push(state);
  return path.reverse();
}

/** Returns only the ends and the corners of an orthogonal line. */
export function dropStraightPoints(points: readonly Point[]): readonly Point[] {
  return points.filter((_, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    return !before || !after || (before.x !== after.x && before.y !== after.y);
  });
}

function contains({ left, top, right, bottom }: Rect, { x, y }: Point): boolean {
  return x > left && x < right && y > top && y < bottom;
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}
