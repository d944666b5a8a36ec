import { Button } from "../ui/button.tsx";
import type { LiveSnapshot } from "./live-lab.ts";

interface LabNoticesProps {
  readonly snapshot: LiveSnapshot;
  readonly send: (method: string, path: string, body: object) => unknown;
}

/** Up to this speed, a lab makes one dry run in each second of its own clock. */
const maxMeasuredSpeed = 10;

/** Names what the user has set that makes a healthy lab stand still or changes its pace, and offers to undo it. */
export function LabNotices({ snapshot: { time, nodes }, send }: LabNoticesProps) {
  const held = nodes.filter(({ state, knobs }) => state !== null && state === knobs.holdIn);
  return (
    <>
      {time.speed === 0 && (
        <p class="lab-notice" role="status">
          The lab’s clock is paused.
          <Button onClick={() => send("POST", "time", { action: "resume" })}>
            Resume the clock
          </Button>
        </p>
      )}
      {time.speed !== 0 && time.speed !== 1 && (
        <p class="lab-notice" role="status">
          The lab’s clock runs {time.speed} times as fast.
          {time.speed > maxMeasuredSpeed &&
            ` Downtime is measured in steps of ${time.speed / maxMeasuredSpeed} s.`}
          <Button onClick={() => send("POST", "time", { action: "speed", speed: 1 })}>
            Back to real time
          </Button>
        </p>
      )}
      {held.map(({ name, state }) => (
        <p key={name} class="lab-notice" role="status">
          {name} is held in {state}.
          <Button onClick={() => send("PATCH", `nodes/${name}/knobs`, { holdIn: null })}>
            Release {name}
          </Button>
        </p>
      ))}
    </>
  );
}
