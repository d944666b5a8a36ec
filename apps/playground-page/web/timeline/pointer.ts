import { rulerHeight } from "./timeline-scale.ts";

/** Callbacks for pointer gestures on the timeline. */
export interface PointerActions {
  /** Converts a screen position to a time. */
  readonly timeAt: (clientX: number) => number;
  /** Called when the user clicks or drags on the lanes. */
  readonly onPoint: (atMs: number) => void;
  /** Called when the user drags the ruler. */
  readonly onPan: (byMs: number) => void;
  /** Called when the user scrolls with Ctrl held. */
  readonly onZoom: (factor: number, aroundMs: number) => void;
}

/** Binds pointer gestures on the lanes and their ruler. */
export function bindPointer(
  lanes: HTMLElement,
  svg: SVGSVGElement,
  { timeAt, onPoint, onPan, onZoom }: PointerActions,
): void {
  let isPanning = false;
  let lastMs = 0;
  const pointerTime = ({ clientX }: MouseEvent) => timeAt(clientX);
  lanes.addEventListener("pointerdown", (event) => {
    if (
      event.button !== 0 ||
      (event.target as Element).closest(".deed-mark, .outage, .payment-mark") !== null
    )
      return;
    lanes.setPointerCapture(event.pointerId);
    isPanning = event.clientY - svg.getBoundingClientRect().top < rulerHeight;
    lastMs = pointerTime(event);
    if (!isPanning) onPoint(lastMs);
  });
  lanes.addEventListener("pointermove", (event) => {
    if (!lanes.hasPointerCapture(event.pointerId)) return;
    // Panning keeps the grabbed time under the pointer, so `lastMs` stays valid.
    if (isPanning) onPan(lastMs - pointerTime(event));
    else onPoint(pointerTime(event));
  });
  lanes.addEventListener(
    "wheel",
    (event) => {
      if (!event.ctrlKey) return;
      event.preventDefault();
      onZoom(event.deltaY > 0 ? 1.25 : 0.8, pointerTime(event));
    },
    { passive: false },
  );
}
