import type { Rect } from "../../../src/develop/graph/geometry.ts";
import { type Attributes, make, type PageChild } from "../../dom/elements.ts";

interface Control {
  readonly box: Rect;
  readonly tooltip: string;
  /** The attributes that make it a button, including its accessible name. */
  readonly attributes: Attributes;
}

/**
 * Draws a button of the graph behind its picture. The button's name says in full what the picture
 * abbreviates, so screen readers skip the picture.
 */
export function drawControl({ box, tooltip, attributes }: Control, picture: readonly PageChild[]) {
  const shape = { class: "halo", ...toRectAttributes(box), rx: 10 };
  return [
    make("rect", { ...shape, ...attributes }, make("title", {}, tooltip)),
    make("g", { class: "picture", "aria-hidden": "true" }, ...picture),
  ];
}

export function toRectAttributes({ left, top, right, bottom }: Rect): Attributes {
  return { x: left, y: top, width: right - left, height: bottom - top };
}
