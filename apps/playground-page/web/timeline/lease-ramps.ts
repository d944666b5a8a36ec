import type { LaneSpan } from "../../src/view/lanes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** Plots the time left on a lease, so that a renewal or a restart shows as a jump. */
export function drawLeaseRamps(
  spans: readonly LaneSpan[],
  { y, height }: { readonly y: number; readonly height: number },
  { x, fromMs, toMs, presentMs }: TimelineScale,
): readonly PageChild[] {
  return spans.map(({ lease, appearance, caption, ...span }) => {
    const startMs = Math.max(span.fromMs, fromMs);
    const endMs = Math.min(span.toMs ?? presentMs, presentMs, toMs);
    if (lease === undefined || endMs <= startMs) return undefined;
    // Leave room above the TTL, because a new etcd leader adds a second to every lease.
    const level = (atMs: number) =>
      y + height * (1 - Math.min(1, (lease.expiresMs - atMs) / (lease.ttlMs + 1000)));
    const [left, right, bottom] = [x(startMs), x(endMs), y + height];
    const label =
      startMs === span.fromMs &&
      [caption, caption.replace(/.*: /, "")].find(({ length }) => length * 6.6 + 8 < right - left);
    return make(
      "g",
      { class: `ramp ${appearance}` },
      make("path", {
        d: `M${left} ${bottom}V${level(startMs)}L${right} ${level(endMs)}V${bottom}z`,
      }),
      label && make("text", { x: left + 6, y: bottom - 5, class: "small strong" }, label),
    );
  });
}
