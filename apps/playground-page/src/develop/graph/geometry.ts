/** A position in CSS pixels. The graph is never scaled. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The distance between parallel wires. Nodes and bars are centered on multiples of it. */
export const wireSpacing = 10;

/** Returns the box of a node or of the app. Its sides lie halfway between two wires. */
export function getNodeBox({ x, y }: Point): Rect {
  return { left: x - 45, top: y - 25, right: x + 45, bottom: y + 25 };
}

export function inflate({ left, top, right, bottom }: Rect, by: number): Rect {
  return { left: left - by, top: top - by, right: right + by, bottom: bottom + by };
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Returns the Manhattan distance, which is the length of the shortest wire. */
export function distance(a: Point, b: Point): number {
  return Math.abs(a.x - b.x) + Math.abs(a.y - b.y);
}

/** Rounds down to a multiple of `step`. */
export function snap(value: number, step = wireSpacing): number {
  return Math.floor(value / step) * step;
}
