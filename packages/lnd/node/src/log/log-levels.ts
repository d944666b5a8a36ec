import type { LndRelease } from "@leaderlab/proto/lnd-history";
import {
  type DebugLevel,
  type DebugLevels,
  describeLevels,
  parseDebugLevels,
} from "./debug-level.ts";
import type { Log, LogLevel } from "./log.ts";

/** The severity of each level, for comparisons. */
const ranks: { readonly [L in DebugLevel]: number } = {
  trace: 0,
  debug: 1,
  info: 2,
  warn: 3,
  error: 4,
  critical: 5,
  off: 6,
};
const lineRanks: { readonly [L in LogLevel]: number } = { DBG: 1, INF: 2, WRN: 3, ERR: 4, CRT: 5 };

/** A node's current log levels. `--debuglevel` sets them, and the DebugLevel RPC changes them. */
export class LogLevels {
  readonly #release: LndRelease;
  #levels: DebugLevels;

  constructor(levels: DebugLevels, release: LndRelease) {
    this.#release = release;
    this.#levels = levels;
  }

  /** Wraps a log so that it drops lines below the current levels. */
  filter(log: Log): Log {
    return (level, subsystem, text) => {
      const min = this.#levels.subsystems[subsystem] ?? this.#levels.level;
      if (lineRanks[level] >= ranks[min]) log(level, subsystem, text);
    };
  }

  /**
   * Applies a `--debuglevel` value and returns the resulting levels as a string. Throws a
   * `DebugLevelError`.
   */
  set(specification: string): string {
    const newLevels = parseDebugLevels(specification, this.#release);
    const { level, subsystems } = this.#levels;
    // Without a global level, subsystems that are not named keep their levels.
    this.#levels = /^[^,=]*=/.test(specification)
      ? { level, subsystems: { ...subsystems, ...newLevels.subsystems } }
      : newLevels;
    return describeLevels(this.#levels, this.#release);
  }
}
