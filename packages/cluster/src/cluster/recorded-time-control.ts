import type { Clock } from "@leaderlab/clock";
import type { TimeControl } from "../time/time-control.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** A time that can advance from timer to timer until something is true. */
interface SteppedTime extends TimeControl {
  step(isOver?: () => boolean): Promise<void>;
}

/**
 * A time whose changes are in the timeline. Virtual time is moved all the while, by the caller that runs the
 * simulation: that is not recorded.
 */
export function recordedTimeControl(
  time: SteppedTime,
  clock: Clock,
  timeline: Timeline,
): TimeControl {
  if (time.mode === "virtual") return time;
  const changed = (change: () => void) => {
    const before = time.speed;
    change();
    const { speed } = time;
    if (speed !== before) timeline.append({ kind: "timeChanged", speed });
  };
  const moved = async (move: () => Promise<void>) => {
    const fromMs = clock.now();
    await move();
    timeline.append({ kind: "timeAdvanced", ms: Math.round(clock.now() - fromMs) });
  };
  return {
    get mode() {
      return time.mode;
    },
    get speed() {
      return time.speed;
    },
    setSpeed: (speed) => changed(() => time.setSpeed(speed)),
    pause: () => changed(() => time.pause()),
    resume: () => changed(() => time.resume()),
    step: () =>
      moved(async () => {
        let hasHappened = false;
        const stop = timeline.onEvent(() => {
          hasHappened = true;
        });
        await time.step(() => hasHappened).finally(stop);
      }),
    advance: (ms) => moved(() => time.advance(ms)),
  };
}
