import {
  type DebugLevel,
  type DebugLevels,
  describeLevels,
  parseDebugLevels,
  servedSubsystems,
} from "./debug-level.ts";
import type { Log, LogLevel } from "./log.ts";

/** The levels of a line, in the order of `--debuglevel`'s words. */
const ranks: { readonly [L in DebugLevel]: number } = {
  trace: 0,
  debug: 1,
  info: 2,
  warn: 3,
  error: 4,
  critical: 5,
  off: 6,
};
const rankOfLine: { readonly [L in LogLevel]: number } = { DBG: 1, INF: 2, WRN: 3, ERR: 4, CRT: 5 };

/** Decides which lines of the log are written: first by `--debuglevel`, then by DebugLevel. */
export class LogLevels {
  #levels: DebugLevels;

  constructor(levels: DebugLevels) {
    this.#levels = levels;
  }

  /** A log without the lines below the current levels. */
  filter(log: Log): Log {
    return (level, subsystem, text) => {
      const least = this.#levels.subsystems[subsystem] ?? this.#levels.level;
      if (rankOfLine[level] >= ranks[least]) log(level, subsystem, text);
    };
  }

  /** Sets levels in the format of `--debuglevel` and returns all of them as text. Throws DebugLevelError. */
  set(specification: string): string {
    const changed = parseDebugLevels(specification, servedSubsystems);
    const { level, subsystems } = this.#levels;
    // A text without a general level leaves the other subsystems unchanged.
    this.#levels = /^[^,=]*=/.test(specification)
      ? { level, subsystems: { ...subsystems, ...changed.subsystems } }
      : changed;
    return describeLevels(this.#levels);
  }
}
