import type { Duration } from "@leaderlab/clock";

/**
 * How the cluster's clock runs: in real time, scaled by a speed factor, paused, or virtually
 * (moving only when advanced).
 */
export type TimeMode = "real" | "scaled" | "paused" | "virtual";

/** Controls a cluster's clock. Methods that the cluster does not support throw. */
export interface TimeControl {
  readonly mode: TimeMode;
  /** The speed as a multiple of real time. It is 0 when paused. */
  readonly speed: number;
  /** Sets the speed. Throws a RangeError unless it is between 0 and 1000. */
  setSpeed(speed: number): void;
  pause(): void;
  resume(): void;
  /**
   * Advances a paused clock to the next timeline event, by at most two minutes. In a simulation,
   * advances to the next timer.
   */
  step(): Promise<void>;
  /** Advances a paused clock by milliseconds or a duration such as "30s", firing every timer that comes due. */
  advance(duration: Duration): Promise<void>;
}
