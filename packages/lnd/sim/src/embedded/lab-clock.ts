import {
  type Clock,
  createScaledClock,
  type Duration,
  type ScaledClock,
  toMilliseconds,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { is } from "@leaderlab/options";

/** Controls the clock that all nodes of a lab share. */
export interface ClockControl {
  /**
   * Advances a paused clock by milliseconds, or by a duration such as "90s". Rejects if the clock
   * is running.
   */
  advance(duration: Duration): Promise<void>;
  /** Pauses the clock until `resume` is called. Nodes still answer calls. */
  pause(): void;
  /** Lets the clock run at normal speed. */
  resume(): void;
  /** Sets the clock's speed, from 0 (paused) to 1000, where 1 is real time. */
  setSpeed(speed: number): void;
}

/** Creates the clock for the `clock` option. A "virtual" one starts paused. */
export function createLabClock(
  functionName: string,
  option: Clock | "real" | "virtual" = "real",
): ScaledClock {
  if (typeof option === "string") {
    const clock = createScaledClock(createRealClock());
    if (option === "virtual") clock.setSpeed(0);
    return clock;
  }
  if ("runUntil" in option) {
    throw new TypeError(
      `${functionName}: lnd cannot start on a clock from createVirtualClock. Pass clock: "virtual", or share createScaledClock(createRealClock()).`,
    );
  }
  return "setSpeed" in option ? (option as ScaledClock) : createScaledClock(option);
}

export function createClockControl(clock: ScaledClock): ClockControl {
  return {
    async advance(duration) {
      const ms = toMilliseconds(duration, "advance");
      if (clock.speed !== 0) {
        throw new Error(
          'advance: time runs automatically; stop it first with pause(), or start with { clock: "virtual" }',
        );
      }
      await clock.advance(ms);
    },
    pause: () => clock.setSpeed(0),
    resume: () => clock.setSpeed(1),
    setSpeed: (speed) => clock.setSpeed(is.number(speed, "setSpeed: the speed")),
  };
}

/** How many calls of `whileRunning` are keeping each paused clock running. */
const runCounts = new WeakMap<ScaledClock, number>();

/** Lets a paused clock run until `work`, and any work that overlaps with it, has settled. */
export async function whileRunning<T>(clock: ScaledClock, work: () => Promise<T>): Promise<T> {
  const count = runCounts.get(clock) ?? 0;
  if (count === 0 && clock.speed !== 0) return work();
  runCounts.set(clock, count + 1);
  clock.setSpeed(1);
  try {
    return await work();
  } finally {
    const remaining = (runCounts.get(clock) ?? 1) - 1;
    runCounts.set(clock, remaining);
    if (remaining === 0) clock.setSpeed(0);
  }
}
