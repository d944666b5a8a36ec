import {
  type Clock,
  createScaledClock,
  createVirtualClock,
  type Duration,
  type ScaledClock,
  toMilliseconds,
  type VirtualClock,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { is } from "@leaderlab/options";

/** How a server's time runs. */
export type TimeMode =
  /** Real time, or the time of the clock that was passed in. */
  | "real"
  /** Faster or slower than real time. */
  | "scaled"
  /** Paused until it is resumed or advanced, so leases do not expire. */
  | "paused"
  /** Moves only when `advance` is called. */
  | "virtual";

/** A server's clock and its controls. */
export interface ServerTime {
  readonly clock: Clock;
  readonly mode: TimeMode;
  /** Advances a stopped clock by milliseconds, or by a Go duration such as `90s` or `1h30m`. */
  advance(duration: Duration): Promise<void>;
  setSpeed(speed: number): void;
}

/**
 * Creates a server's time from the `clock` option. A clock that is passed in is used as is, and can
 * be advanced only if it is virtual or scaled.
 */
export function serverTime(option: Clock | "real" | "virtual" = "real"): ServerTime {
  if (option === "virtual") return virtualTime(createVirtualClock());
  if (option === "real") return scaledTime(createScaledClock(createRealClock()));
  if (isVirtual(option)) return virtualTime(option);
  if (isScaled(option)) return scaledTime(option);
  return externalTime(option);
}

/** The step by which `advanceUntilSettled` advances a stopped clock. */
const stepMs = 50;

/** Awaits `work`. If the clock is stopped, it is advanced until the work settles. */
export async function advanceUntilSettled<T>(
  time: Pick<ServerTime, "mode" | "advance">,
  work: Promise<T>,
): Promise<T> {
  let isSettled = false;
  const result = work.finally(() => {
    isSettled = true;
  });
  // Avoid an unhandled rejection while the loop below is still running.
  result.catch(() => {});
  const isStopped = () => time.mode === "virtual" || time.mode === "paused";
  while (isStopped() && !isSettled) await time.advance(stepMs);
  return result;
}

function virtualTime(clock: VirtualClock): ServerTime {
  return {
    clock,
    mode: "virtual",
    advance: async (duration) => clock.advance(toMilliseconds(duration, "advance")),
    setSpeed() {
      throw new Error("virtual time has no speed: advance it");
    },
  };
}

function scaledTime(clock: ScaledClock): ServerTime {
  return {
    clock,
    get mode() {
      if (clock.speed === 0) return "paused";
      return clock.speed === 1 ? "real" : "scaled";
    },
    async advance(duration) {
      const ms = toMilliseconds(duration, "advance");
      if (clock.speed !== 0) throw new Error(`advance: time runs automatically here. ${pauseHint}`);
      await clock.advance(ms);
    },
    setSpeed: (speed) => clock.setSpeed(is.number(speed, "setSpeed: the speed")),
  };
}

function externalTime(clock: Clock): ServerTime {
  const unsupported = (method: string) =>
    new Error(`${method}: the clock that was given cannot do that`);
  return {
    clock,
    mode: "real",
    advance: () => Promise.reject(unsupported("advance")),
    setSpeed() {
      throw unsupported("setSpeed");
    },
  };
}

const pauseHint = 'Call setSpeed(0) to pause it, or start the server with { clock: "virtual" }.';

function isVirtual(clock: Clock): clock is VirtualClock {
  return "runUntil" in clock;
}

function isScaled(clock: Clock): clock is ScaledClock {
  return "setSpeed" in clock;
}
