import type { ComponentChildren } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { type Size, useElementSize } from "../ui/use-size.ts";
import type { DiagramControls } from "./diagram-controls.ts";

/** How far a diagram may be scaled down before its text, which keeps its size, no longer fits. */
const minScale = 0.83;
/** The smallest text on the page, in pixels, plus a margin for rounding. */
const minFontSize = 12.05;
/** The largest scale of a diagram that is laid out for a phone but has a wider window. */
const maxNarrowScale = 1.15;

/** What the user can do in a diagram, and how much room it has. */
export interface DiagramOptions extends DiagramControls {
  readonly isNarrow: boolean;
}

interface DiagramFrameProps {
  /** The size of the drawing in its own units. */
  readonly drawing: Size;
  readonly onResize: (size: Size) => void;
  readonly children?: ComponentChildren;
}

/** Scales a diagram to the room that it gets, and keeps its text legible. */
export function DiagramFrame({ drawing, onResize, children }: DiagramFrameProps) {
  const [svg, size] = useElementSize<SVGSVGElement>();
  useLayoutEffect(() => size && onResize(size), [size, onResize]);
  const room = size ?? drawing;
  const widthScale = room.width / drawing.width;
  const lowestScale = Math.min(minScale, widthScale);
  const scale = Math.max(lowestScale, Math.min(widthScale, room.height / drawing.height));
  const limits = {
    "--min-height": `${Math.ceil(drawing.height * lowestScale)}px`,
    "--max-height": `${Math.ceil(drawing.height * maxNarrowScale)}px`,
    "--min-font": `${(minFontSize / scale).toFixed(2)}px`,
  };
  return (
    <svg
      ref={svg}
      class="cluster"
      aria-label="The cluster"
      viewBox={`0 0 ${drawing.width} ${drawing.height}`}
      style={limits}
    >
      <HatchPattern />
      {children}
    </svg>
  );
}

/** The SVG pattern that marks a leader without a key. */
export function HatchPattern() {
  return (
    <defs>
      <pattern
        id="hatch"
        width={14}
        height={14}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect width={14} height={14} class="hatch-ground" />
        <rect width={5} height={14} class="hatch-line" />
      </pattern>
    </defs>
  );
}
