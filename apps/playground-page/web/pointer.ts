import { rulerHeight } from "./timeline-scale.ts";

/** What the pointer does on the timeline. */
export interface PointerActions {
  /** The time at a place on the screen. */
  readonly timeAt: (clientX: number) => number;
  /** A click on the lanes, or a drag over them. */
  readonly onPoint: (atMs: number) => void;
  /** The ruler is dragged. */
  readonly onPan: (byMs: number) => void;
  /** Ctrl and the wheel. */
  readonly onZoom: (factor: number, aroundMs: number) => void;
}

/** Follows the pointer on the lanes and their ruler. */
export function followPointer(
  lanes: HTMLElement,
  svg: SVGSVGElement,
  { timeAt, onPoint, onPan, onZoom }: PointerActions,
): void {
  let isPanning = false;
  let lastMs = 0;
  const momentOf = ({ clientX }: MouseEvent) => timeAt(clientX);
  lanes.addEventListener("pointerdown", (event) => {
    if (
      event.button !== 0 ||
      (event.target as Element).closest(".deed-mark, .outage, .payment-mark") !== null
    )
      return;
    lanes.setPointerCapture(event.pointerId);
    isPanning = event.clientY - svg.getBoundingClientRect().top < rulerHeight;
    lastMs = momentOf(event);
    if (!isPanning) onPoint(lastMs);
  });
  lanes.addEventListener("pointermove", (event) => {
    if (!lanes.hasPointerCapture(event.pointerId)) return;
    // After a pan the moment under the pointer is the one that was taken hold of.
    if (isPanning) onPan(lastMs - momentOf(event));
    else onPoint(momentOf(event));
  });
  lanes.addEventListener(
    "wheel",
    (event) => {
      if (!event.ctrlKey) return;
      event.preventDefault();
      onZoom(event.deltaY > 0 ? 1.25 : 0.8, momentOf(event));
    },
    { passive: false },
  );
}
