/** A position in CSS pixels. The graph is never scaled. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle, given by its centre. */
export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

export type Segment = readonly [start: Point, end: Point];

export function inflate({ x, y, width, height }: Rect, by: number): Rect {
  return { x, y, width: width + 2 * by, height: height + 2 * by };
}

/** Returns a rectangle by its top left corner, as SVG wants it. */
export function fromCorner({ x, y, width, height }: Rect) {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function overlaps(a: Rect, b: Rect): boolean {
  return (
    2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height
  );
}

/** Whether two segments cross. Those that only share an end do not. */
export function crosses([a, b]: Segment, [c, d]: Segment): boolean {
  const side = (from: Point, to: Point, { x, y }: Point) =>
    Math.sign((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x));
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

/** Whether a segment passes through a rectangle, in which case it crosses a diagonal. */
export function passesThrough(segment: Segment, { x, y, width, height }: Rect): boolean {
  return [height / 2, -height / 2].some((dy) =>
    crosses(segment, [
      { x: x - width / 2, y: y - dy },
      { x: x + width / 2, y: y + dy },
    ]),
  );
}

/** Moves a point along a unit vector, and to the right of it. */
export function move({ x, y }: Point, direction: Point, along: number, across = 0): Point {
  return {
    x: x + direction.x * along - direction.y * across,
    y: y + direction.y * along + direction.x * across,
  };
}
