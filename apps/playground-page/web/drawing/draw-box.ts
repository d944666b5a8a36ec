import { make } from "../dom/elements.ts";

/** The height of a box from `drawBox`. */
export const boxHeight = 66;

/** Draws something outside the cluster as a box with a name and a subtitle. */
export function drawBox(
  position: { readonly x: number; readonly y: number },
  width: number,
  lines: readonly [string, string],
) {
  const { x, y } = position;
  const centre = { x: x + width / 2, "text-anchor": "middle" };
  return make(
    "g",
    {},
    make("rect", { x, y, width, height: boxHeight, rx: 9, class: "box" }),
    make("text", { ...centre, y: y + 28, class: "strong" }, lines[0]),
    make("text", { ...centre, y: y + 50, class: "quiet small" }, lines[1]),
  );
}
