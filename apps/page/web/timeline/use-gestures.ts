import type { TargetedPointerEvent } from "preact";
import { useRef } from "preact/hooks";
import { type Jump, rulerHeight, timeAt } from "./timeline-scale.ts";
import type { Playback } from "./use-playback.ts";
import { panTime } from "./visible-time.ts";

/** Returns the timeline's pointer handlers: the lanes seek, the ruler pans, and Ctrl+wheel zooms. */
export function useGestures({ time, zoom, setUserTime }: Playback, width: number, onPoint: Jump) {
  /** The time that the user has grabbed on the ruler. Panning keeps it under the pointer. */
  const grabbedMs = useRef<number | undefined>(undefined);
  const locate = ({ clientX, clientY, currentTarget }: MouseEvent) => {
    // The timeline is scaled up in presentation mode.
    const box = (currentTarget as Element).getBoundingClientRect();
    const atMs = timeAt(width, ((clientX - box.left) / box.width) * width, time);
    return { atMs, isOnRuler: clientY - box.top < rulerHeight };
  };
  return {
    onPointerDown(event: TargetedPointerEvent<HTMLElement>) {
      const isOnMark = (event.target as Element).closest(".deed-mark, .outage, .payment-mark");
      if (event.button !== 0 || isOnMark) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const { atMs, isOnRuler } = locate(event);
      grabbedMs.current = isOnRuler ? atMs : undefined;
      if (!isOnRuler) onPoint(atMs);
    },
    onPointerMove(event: TargetedPointerEvent<HTMLElement>) {
      if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
      const { atMs } = locate(event);
      if (grabbedMs.current === undefined) onPoint(atMs);
      else setUserTime(panTime(time, grabbedMs.current - atMs));
    },
    onWheel(event: WheelEvent) {
      if (!event.ctrlKey) return;
      event.preventDefault();
      zoom(event.deltaY > 0 ? 1.25 : 0.8, locate(event).atMs);
    },
  };
}
