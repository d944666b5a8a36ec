import type { MessageInTransit } from "../../src/scene/message-pacer.ts";
import type { Message } from "../../src/scene/scene.ts";
import { make } from "../dom/elements.ts";
import type { Point } from "./link-icons.ts";

/** Draws a message on the line between two points, with an arrowhead in front of it. */
export function drawMessage(message: MessageInTransit, start: Point, end: Point): Element {
  const { kind, from, to, label, fraction } = message;
  const along = (share: number) => ({
    x: start.x + (end.x - start.x) * share,
    y: start.y + (end.y - start.y) * share,
  });
  const position = along(0.12 + 0.7 * fraction);
  const middle = along(0.5);
  const degrees = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
  const isVertical = Math.abs(end.x - start.x) < 20;
  const text = isVertical
    ? { x: middle.x + 16, y: middle.y + 4 }
    : { x: middle.x, y: middle.y - 18, "text-anchor": "middle" };
  return make(
    "g",
    { class: `message ${kind}`, "data-message": kind },
    make("title", {}, `${from} to ${to}: ${label}`),
    make(
      "g",
      { transform: `translate(${position.x} ${position.y}) rotate(${degrees})` },
      drawShape(kind),
      make("path", { d: "M12 -5l8 5l-8 5z", class: "tip" }),
    ),
    make("text", { ...text, class: "small strong" }, label),
  );
}

/** Draws the key to the message shapes, ending at `x`. */
export function drawMessageLegend({ x, y }: Point): Element {
  const entries = [
    ["vote", "vote", 250],
    ["write", "write", 188],
    ["request", "request or reply", 120],
  ] as const;
  return make(
    "g",
    { "aria-hidden": "true" },
    ...entries.map(([kind, caption, offset]) =>
      make(
        "g",
        { class: `message ${kind}`, transform: `translate(${x - offset} ${y})` },
        drawShape(kind),
        make("text", { x: 13, y: 5, class: "quiet small" }, caption),
      ),
    ),
  );
}

function drawShape(kind: Message["kind"]): Element {
  return kind === "vote" || kind === "write"
    ? make("circle", { r: 7, class: "shape" })
    : make("path", { d: "M-9 0l9 -9l9 9l-9 9z", class: "shape" });
}
