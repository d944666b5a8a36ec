import type { Clock } from "@leaderlab/clock";
import { createTextLog, type Log } from "./log.ts";

const maxLines = 1000;
const maxLineLength = 2000;

/** Keeps the last lines of a node's log in memory. It stands in for lnd's log file. */
export class LogTail {
  readonly #lines: string[] = [];
  readonly #write: Log;

  constructor(clock: Pick<Clock, "unixNow" | "timeZone">) {
    this.#write = createTextLog((text) => {
      this.#lines.push(...text.slice(0, maxLineLength).trimEnd().split("\n"));
      this.#lines.splice(0, this.#lines.length - maxLines);
    }, clock);
  }

  /** The last 1,000 lines, oldest first. */
  get lines(): readonly string[] {
    return [...this.#lines];
  }

  /** Wraps a log so that its lines are also kept here. */
  record(log: Log): Log {
    return (...entry) => {
      this.#write(...entry);
      log(...entry);
    };
  }
}
