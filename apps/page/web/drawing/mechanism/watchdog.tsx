import type { Part } from "../../../src/mechanism/drawing/drawing-input.ts";
import { ShownPart } from "./shown-part.tsx";

/** The watchdog beside a node's name. Its eye is open while it watches lnd or has acted. */
export function Watchdog({ part }: { part: Part }) {
  const isAsleep = part.states.includes("frozen") || part.states.includes("idle");
  const attributes = { title: `Watchdog: ${part.text}` };
  return (
    <ShownPart {...attributes} as="span" part={part} class="watchdog">
      <svg viewBox="-8 -6 16 12" aria-hidden="true">
        <path d={isAsleep ? "M-7 -1Q0 7 7 -1" : "M-7 0Q0 -9 7 0Q0 9 -7 0z"} />
        {!isAsleep && <circle r={1.2} />}
      </svg>
      <span>watchdog</span>
    </ShownPart>
  );
}
