import type { Clock } from "@leaderlab/clock";

/** lnd's log levels, the lowest first. */
export type LogLevel = "DBG" | "INF" | "WRN" | "ERR" | "CRT";

/** Writes one line of lnd's log: level, subsystem (LTND, RPCS, CLUS …) and text. */
export type Log = (level: LogLevel, subsystem: string, text: string) => void;

/** Creates a log in lnd's format and local time: `2026-01-31 12:00:00.000 [INF] LTND: text`. */
export function createTextLog(write: (line: string) => void, clock: Pick<Clock, "unixNow">): Log {
  return (level, subsystem, text) => {
    write(`${timestamp(clock.unixNow())} [${level}] ${subsystem}: ${text}\n`);
  };
}

function timestamp(unixMs: number): string {
  const local = new Date(unixMs);
  const pad = (value: number) => String(value).padStart(2, "0");
  const date = [local.getFullYear(), pad(local.getMonth() + 1), pad(local.getDate())].join("-");
  const time = [local.getHours(), local.getMinutes(), local.getSeconds()].map(pad).join(":");
  return `${date} ${time}.${String(local.getMilliseconds()).padStart(3, "0")}`;
}

/** A log that discards everything. */
export const silentLog: Log = () => {};
