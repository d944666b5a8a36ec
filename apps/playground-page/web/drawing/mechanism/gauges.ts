import type { ShownParts } from "../../../src/lessons/shown-parts.ts";
import type { Part } from "../../../src/mechanism/drawing/drawing-input.ts";
import { type Attributes, make, type PageChild } from "../../dom/elements.ts";

/**
 * Returns the attributes that let a moment name a part. With `focus`, a narrow drawing leaves the
 * part out unless the current moment names it.
 */
export function markPart(part: Part, className: string, focus?: ShownParts): Attributes {
  const isOptional = focus !== undefined && !(part.shows in focus);
  return {
    class: `${className}${part.isProblem ? " is-problem" : ""}${isOptional ? " optional" : ""}`,
    "data-shows": part.shows,
    "data-state": part.states.join(" "),
  };
}

/** Draws a labelled bar. Its track is dashed if nothing counts down. */
export function drawBar(label: string, part: Part, focus?: ShownParts): Element {
  const { text, fraction, isProblem } = part;
  // A bar that has run out keeps a dot of the problem colour.
  const width = isProblem ? "0.8em" : `${100 * (fraction ?? 0)}%`;
  return make(
    "div",
    markPart(part, "gauge", focus),
    make("span", {}, label),
    make("span", {}, text),
    make(
      "svg",
      { class: fraction === undefined && "is-idle" },
      make("rect", { width, height: "100%", rx: 5 }),
    ),
  );
}

/** Draws a timer as a ring, followed by its text. */
export function drawRing(part: Part | undefined, focus?: ShownParts): PageChild {
  if (part === undefined) return undefined;
  const circle = { cx: 8, cy: 8, r: 6.5 };
  return make(
    "div",
    markPart(part, "timer", focus),
    make(
      "svg",
      { viewBox: "0 0 16 16" },
      make("circle", circle),
      make("circle", { ...circle, pathLength: 1, "stroke-dasharray": `${part.fraction ?? 0} 1` }),
    ),
    make("span", {}, part.text),
  );
}
