import { make } from "./elements.ts";

/** The height of such a box. */
export const boxHeight = 66;

/** Something outside the cluster: its name, and a line about it. */
export function drawBox(
  place: { readonly x: number; readonly y: number },
  width: number,
  lines: readonly [string, string],
) {
  const { x, y } = place;
  const centre = { x: x + width / 2, "text-anchor": "middle" };
  return make(
    "g",
    {},
    make("rect", { x, y, width, height: boxHeight, rx: 9, class: "box" }),
    make("text", { ...centre, y: y + 28, class: "strong" }, lines[0]),
    make("text", { ...centre, y: y + 50, class: "quiet small" }, lines[1]),
  );
}
