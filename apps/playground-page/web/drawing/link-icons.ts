import { make } from "../dom/elements.ts";

/** A point in the diagram. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Draws the icon for a link that can be partitioned. */
export function drawScissors({ x, y }: Point): Element {
  return make(
    "g",
    { class: "scissors" },
    make("circle", { cx: x, cy: y, r: 13 }),
    make("path", {
      d: `M${x - 5} ${y - 4}L${x + 6} ${y + 3}M${x - 5} ${y + 4}L${x + 6} ${y - 3}`,
    }),
    make("circle", { cx: x - 6.5, cy: y - 4.5, r: 2.4 }),
    make("circle", { cx: x - 6.5, cy: y + 4.5, r: 2.4 }),
  );
}

/** Draws the icon for a partitioned link. */
export function drawCross({ x, y }: Point, size = 9): Element {
  const side = 2 * size;
  return make("path", {
    d: `M${x - size} ${y - size}l${side} ${side}M${x + size} ${y - size}l-${side} ${side}`,
    class: "wire cut",
  });
}
