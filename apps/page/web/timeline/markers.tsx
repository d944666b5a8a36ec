import { asButton } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import type { Jump, TimelineScale } from "./timeline-scale.ts";

/** A numbered point in time: a moment of a lesson, or a fault of a race. */
export interface Marker {
  readonly number: number;
  readonly atMs: number;
  readonly title: string;
  readonly isCurrent: boolean;
  readonly isProblem?: boolean;
  /** Replaces the jump to its time, which another marker may share. */
  readonly onSelect?: () => void;
}

/** The height of the row of markers. */
export const markersHeight = 30;
const pitch = 25;

/** The markers in view, moved sideways where they would overlap. With `onJump`, they are buttons. */
export function Markers(props: {
  markers: readonly Marker[];
  scale: TimelineScale;
  onJump?: Jump;
}) {
  const { markers, onJump } = props;
  const { x, fromMs, toMs } = props.scale;
  const visible = markers.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  let lastX = Number.NEGATIVE_INFINITY;
  return visible.map(({ number, atMs, title, isCurrent, isProblem, onSelect }, index) => {
    const maxX = x(toMs) - (visible.length - 1 - index) * pitch;
    lastX = Math.max(Math.min(x(atMs), maxX), lastX + pitch);
    const button = onJump && {
      ...asButton(onSelect ?? (() => onJump(atMs))),
      "aria-label": `${number}: ${title}`,
    };
    return (
      <g
        key={number}
        {...button}
        class={classes("marker", isCurrent && "current", isProblem && "failed")}
        data-marker={number}
      >
        <path d={`M${lastX} 22L${x(atMs)} ${markersHeight}`} />
        <circle cx={lastX} cy={13} r={11} />
        <Label x={lastX} y={18} at="middle" text={String(number)} />
      </g>
    );
  });
}
