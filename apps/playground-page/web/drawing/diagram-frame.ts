import { minScale } from "../../src/view/cluster-layout.ts";

/** The smallest text on the page, in pixels, plus a margin for rounding. */
const minFontSize = 12.05;
/** The largest scale of a diagram that is laid out for a phone but has a wider window. */
const maxNarrowScale = 1.15;

/** Keeps the text of a diagram legible, although its SVG is scaled to the room that it gets. */
export class DiagramFrame {
  readonly #svg: SVGSVGElement;
  /** Cached from a ResizeObserver, because measuring during a draw would force a reflow. */
  #size = { width: 1060, height: 460 };

  /** `onResize` is called when the diagram's size changes. */
  constructor(svg: SVGSVGElement, onResize: () => void) {
    this.#svg = svg;
    new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      if (width === 0) return;
      this.#size = { width, height };
      onResize();
    }).observe(svg);
  }

  /** The available width in pixels. */
  get width(): number {
    return this.#size.width;
  }

  /** Sets the limits that the style sheet applies, for the view box that was just drawn. */
  fit(): void {
    const { style, viewBox } = this.#svg;
    const { width = 0, height = 0 } = viewBox.baseVal ?? {};
    if (width === 0) return;
    const widthScale = this.#size.width / width;
    const lowestScale = Math.min(minScale, widthScale);
    const scale = Math.max(lowestScale, Math.min(widthScale, this.#size.height / height));
    style.setProperty("--min-height", `${Math.ceil(height * lowestScale)}px`);
    style.setProperty("--max-height", `${Math.ceil(height * maxNarrowScale)}px`);
    style.setProperty("--min-font", `${(minFontSize / scale).toFixed(2)}px`);
  }
}
