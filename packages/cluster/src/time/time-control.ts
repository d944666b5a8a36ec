/** How the cluster's time runs: like the machine's, faster or slower, not at all, or only when it is advanced. */
export type TimeMode = "real" | "scaled" | "paused" | "virtual";

/** A cluster's time and its control. What this cluster does not support throws an Error that says so. */
export interface TimeControl {
  readonly mode: TimeMode;
  /** 1: like the machine's; 0: it is stopped. */
  readonly speed: number;
  /** From 0 to 1000. Throws a RangeError. */
  setSpeed(speed: number): void;
  pause(): void;
  resume(): void;
  /**
   * Advances stopped time to the next event of the timeline, or by two minutes if none comes; in a simulation, to the
   * next timer.
   */
  step(): Promise<void>;
  /** Advances stopped time, and fires everything that is due on the way. */
  advance(ms: number): Promise<void>;
}
