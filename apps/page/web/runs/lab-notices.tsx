import { Button } from "../ui/button.tsx";
import type { LiveSnapshot } from "./live-lab.ts";

interface LabNoticesProps {
  readonly snapshot: LiveSnapshot;
  readonly send: (method: string, path: string, body: object) => unknown;
}

/** Names what the user has set that makes a healthy lab stand still, and offers to undo it. */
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
