import type { Clock } from "@leaderlab/clock";
import type { TimeControl } from "../time/time-control.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** A time control that can step from timer to timer until a condition holds. */
interface SteppedTime extends TimeControl {
  step(isDone?: () => boolean): Promise<void>;
}

/**
 * Wraps a time control so that its changes are recorded on the timeline. Virtual time is not
 * recorded, because a simulation advances it constantly.
 */
export function createRecordingTimeControl(
  time: SteppedTime,
  clock: Clock,
  timeline: Timeline,
): TimeControl {
  if (time.mode === "virtual") return time;
  const recordSpeed = (change: () => void) => {
    const previousSpeed = time.speed;
    change();
    const { speed } = time;
    if (speed !== previousSpeed) timeline.append({ kind: "timeChanged", speed });
  };
  const recordAdvance = async (advanceClock: () => Promise<void>) => {
    const fromMs = clock.now();
    await advanceClock();
    timeline.append({ kind: "timeAdvanced", ms: Math.round(clock.now() - fromMs) });
  };
  return {
    get mode() {
      return time.mode;
    },
    get speed() {
      return time.speed;
    },
    setSpeed: (speed) => recordSpeed(() => time.setSpeed(speed)),
    pause: () => recordSpeed(() => time.pause()),
    resume: () => recordSpeed(() => time.resume()),
    step: () =>
      recordAdvance(async () => {
        let sawEvent = false;
        const unsubscribe = timeline.onEvent(() => {
          sawEvent = true;
        });
        await time.step(() => sawEvent).finally(unsubscribe);
      }),
    advance: (duration) => recordAdvance(() => time.advance(duration)),
  };
}
