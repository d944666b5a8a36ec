import type { Part } from "../../../src/mechanism/drawing/drawing-input.ts";
import type { KeyPart } from "../../../src/mechanism/drawing/etcd-parts.ts";
import { ordinal } from "../../../src/view/node-view.ts";
import { classes } from "../../ui/classes.ts";
import { ShownPart } from "./shown-part.tsx";

interface GaugeProps {
  readonly part: Part;
  readonly isOptional?: boolean;
}

/** A labelled bar. Its track is dashed if nothing counts down. */
export function Gauge({ label, part, isOptional }: GaugeProps & { label: string }) {
  const { text, fraction, isProblem } = part;
  // A bar that has run out keeps a dot of the problem colour.
  const width = isProblem ? "0.8em" : `${100 * (fraction ?? 0)}%`;
  return (
    <ShownPart part={part} class="gauge" isOptional={isOptional}>
      <span>{label}</span>
      <span>{text}</span>
      <svg class={classes(fraction === undefined && "is-idle")} aria-hidden="true">
        <rect width={width} height="100%" rx={5} />
      </svg>
    </ShownPart>
  );
}

/** A timer as a ring, followed by its text. */
export function TimerRing({ part, isOptional }: GaugeProps) {
  return (
    <ShownPart part={part} class="timer" isOptional={isOptional}>
      <svg viewBox="-8 -8 16 16" aria-hidden="true">
        <circle r={6.5} />
        <circle r={6.5} pathLength={1} stroke-dasharray={`${part.fraction ?? 0} 1`} />
      </svg>
      <span>{part.text}</span>
    </ShownPart>
  );
}

/** A key with its lease and its place in line. */
export function QueuedKey({ part }: { part: KeyPart }) {
  const { place, text, lease } = part;
  return place === undefined ? (
    <ShownPart part={part} inner={[lease]} class="key-box is-gone">
      <strong>{text}</strong>
      {lease.text !== "" && <ShownPart as="span" part={lease} class="cause-of-loss" />}
    </ShownPart>
  ) : (
    <ShownPart part={part} inner={[lease]} class="key-box">
      <Gauge label={text} part={lease} />
      <div class="queue-place">
        <b>{ordinal(place)}</b>
        <span>in line</span>
      </div>
    </ShownPart>
  );
}
