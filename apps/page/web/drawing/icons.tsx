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

/** Returns the SVG path of a key icon that is 36 units wide at size 1. */
export function keyShape({ x, y }: Point, size = 1): string {
  const scaled = (units: number) => units * size;
  const ring = `a${scaled(8)} ${scaled(8)} 0 1 0`;
  return `M${x + scaled(2)} ${y}${ring} ${scaled(16)} 0${ring} ${-scaled(16)} 0M${x + scaled(18)} ${y}h${scaled(18)}v${scaled(7)}M${x + scaled(29)} ${y}v${scaled(6)}`;
}
