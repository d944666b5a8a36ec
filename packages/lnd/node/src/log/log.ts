import { type Clock, formatDateTime } from "@leaderlab/clock";

/** lnd's log levels, the lowest first. */
export type LogLevel = "DBG" | "INF" | "WRN" | "ERR" | "CRT";

/** Writes one line of lnd's log: level, subsystem (LTND, RPCS, CLUS …) and text. */
export type Log = (level: LogLevel, subsystem: string, text: string) => void;

/** Creates a log in lnd's format: `2026-01-31 12:00:00.000 [INF] LTND: text`. */
export function createTextLog(
  write: (line: string) => void,
  clock: Pick<Clock, "unixNow" | "timeZone">,
): Log {
  return (level, subsystem, text) => {
    write(`${formatDateTime(clock.unixNow(), clock)} [${level}] ${subsystem}: ${text}\n`);
  };
}

/** A log that discards everything. */
export const silentLog: Log = () => {};
