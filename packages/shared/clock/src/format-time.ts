import type { Clock } from "./clock.ts";

/** Formats a time of this clock in the clock's time zone, such as `2026-01-31 09:05:03.007`. */
export function formatDateTime(unixMs: number, { timeZone }: Pick<Clock, "timeZone">): string {
  const offsetMs = timeZone === "UTC" ? 0 : new Date(unixMs).getTimezoneOffset() * 60_000;
  return new Date(unixMs - offsetMs).toISOString().replace("T", " ").replace("Z", "");
}

/** Like `formatDateTime`, without the date: `09:05:03.007`. */
export function formatTimeOfDay(unixMs: number, clock: Pick<Clock, "timeZone">): string {
  return formatDateTime(unixMs, clock).replace(/^.* /, "");
}
