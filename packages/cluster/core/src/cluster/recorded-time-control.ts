import type { Clock } from "@leaderlab/clock";
import pLimit from "p-limit";
import type { TimeControl } from "../time/time-control.ts";
import { TimeError } from "../time/time-error.ts";
import type { Timeline } from "../timeline/timeline.ts";

const maxPendingAdvances = 10_000;

/** A time control that can step from timer to timer until a condition holds. */
interface SteppedTime extends TimeControl {
  step(isDone?: () => boolean): Promise<void>;
}

/**
 * Wraps a time control so that its changes are recorded on the timeline, and advances that overlap
 * run one after another. Virtual time is not wrapped, because a simulation advances it constantly.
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
  const queue = pLimit(1);
  const enqueueAdvance = async (advanceClock: () => Promise<void>) => {
    const pendingCount = queue.activeCount + queue.pendingCount;
    if (pendingCount >= maxPendingAdvances) {
      throw new TimeError(`${maxPendingAdvances} advances are pending. Await them first.`);
    }
    // The queue starts a task asynchronously, but a `stop` right after this call must find it running.
    const started = pendingCount === 0 ? recordAdvance(advanceClock) : undefined;
    await queue(() => started ?? recordAdvance(advanceClock));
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
      enqueueAdvance(async () => {
        let sawEvent = false;
        const unsubscribe = timeline.onEvent(() => {
          sawEvent = true;
        });
        await time.step(() => sawEvent).finally(unsubscribe);
      }),
    advance: (duration) => enqueueAdvance(() => time.advance(duration)),
  };
}
