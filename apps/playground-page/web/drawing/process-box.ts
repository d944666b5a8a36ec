import type { ProcessView } from "../../src/scene/scene.ts";
import type { Box } from "../../src/view/cluster-layout.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make } from "../dom/elements.ts";
import { fitText } from "./fit-text.ts";
import type { Point } from "./link-icons.ts";

/** The selection in a diagram. */
export interface Selection {
  readonly selected: string | undefined;
  onSelect(name: string): void;
}

/** Draws a process as a box with its name and state. With a selection, the box is a button. */
export function drawProcess(
  { name, appearance, caption, note }: ProcessView,
  { x, y, width, height }: Box,
  selection?: Selection,
): Element {
  const isSelected = name === selection?.selected;
  const hasNote = note !== undefined && height >= 76;
  const padding = width < 245 ? 14 : 20;
  const text = { x: x + padding };
  const middle = y + height / 2 - (hasNote ? 10 : 0);
  const outline = { x: x - 6, y: y - 6, width: width + 12, height: height + 12, rx: 15 };
  return make(
    "g",
    {
      ...(selection && buttonAttributes(() => selection.onSelect(name))),
      class: `node ${appearance}`,
      "aria-pressed": selection && String(isSelected),
      "data-key": `node ${name}`,
      "data-node": name,
      "data-look": appearance,
    },
    isSelected && make("rect", { ...outline, class: "chosen" }),
    make("rect", { x, y, width, height, rx: 10, class: "body" }),
    make(
      "text",
      { ...text, y: middle - 6, class: "name" },
      fitText(name, (width - padding - 48) / 10.9),
    ),
    // The spaces separate the texts for screen readers.
    " ",
    make(
      "text",
      { ...text, y: middle + 17, class: "words" },
      fitText(caption, (width - padding) / 7.2),
    ),
    " ",
    hasNote &&
      make(
        "text",
        { ...text, y: middle + 37, class: "note" },
        fitText(note, (width - 2 * padding) / 7.6),
      ),
    drawIcon(appearance, x + width - 48, middle - 12),
  );
}

/** Draws an icon next to the name, so that no state is conveyed by colour alone. */
function drawIcon(
  appearance: ProcessView["appearance"],
  x: number,
  y: number,
): Element | undefined {
  const sign = (d: string, className = "sign") => make("path", { d, class: className });
  switch (appearance) {
    case "leads":
    case "failing":
      return sign(keyShape({ x, y }));
    case "keyless":
      return sign(`${keyShape({ x, y })}M${x + 4} ${y + 13}L${x + 32} ${y - 13}`);
    case "starting":
      return sign(`M${x + 6} ${y - 9}l12 9l-12 9M${x + 20} ${y - 9}l12 9l-12 9`);
    case "frozen":
      return sign(`M${x + 16} ${y - 9}v18M${x + 28} ${y - 9}v18`, "sign heavy");
    case "dead":
      return sign(`M${x + 14} ${y - 9}l18 18M${x + 32} ${y - 9}l-18 18`);
    case "stranded":
      return sign(`M${x + 26} ${y - 10}v12m0 4v4`);
    case "idle":
      return undefined;
    default:
      return make(
        "g",
        { class: "dots" },
        ...[10, 20, 30].map((dx) => make("circle", { cx: x + dx, cy: y, r: 3.2 })),
      );
  }
}

/** Returns the SVG path of a key icon that is 36 units wide at size 1. */
export function keyShape({ x, y }: Point, size = 1): string {
  const scaled = (units: number) => units * size;
  const ring = `a${scaled(8)} ${scaled(8)} 0 1 0`;
  return `M${x + scaled(2)} ${y}${ring} ${scaled(16)} 0${ring} ${-scaled(16)} 0M${x + scaled(18)} ${y}h${scaled(18)}v${scaled(7)}M${x + scaled(29)} ${y}v${scaled(6)}`;
}
