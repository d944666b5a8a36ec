import { Label } from "../ui/label.tsx";

/** A point in the diagram. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Marks a link that can be partitioned. */
export function Scissors({ x, y }: Point) {
  return (
    <g class="scissors" transform={`translate(${x} ${y})`}>
      <circle r={13} />
      <path d="M-5-4L6 3M-5 4L6-3" />
      <circle cx={-6.5} cy={-4.5} r={2.4} />
      <circle cx={-6.5} cy={4.5} r={2.4} />
    </g>
  );
}

/** Marks a partitioned link. */
export function Cross({ x, y, size = 9 }: Point & { size?: number }) {
  const side = 2 * size;
  return (
    <path
      d={`M${x - size} ${y - size}l${side} ${side}m0 ${-side}l${-side} ${side}`}
      class="wire cut"
    />
  );
}

/** Marks something that waits. */
export function Hourglass({ x, y }: Point) {
  return <path d={`M${x - 6} ${y - 8}h12v3l-12 10v3h12v-3l-12 -10z`} class="hourglass" />;
}

/** The number of a failover's step. */
export function StepBadge({ x, y, number }: Point & { number: number }) {
  return (
    <g class="step-badge" data-step={number}>
      <circle cx={x} cy={y} r={12} />
      <Label x={x} y={y + 5} at="middle" class="strong" text={String(number)} />
    </g>
  );
}
