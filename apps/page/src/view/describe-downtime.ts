import { measureService, type TimelineEvent } from "@leaderlab/lnd-cluster/state";
import { formatDuration } from "./format-time.ts";

/** Describes the longest downtime of a run that is known up to `endMs`: `59.0 s`, `over 42.0 s` or `none`. */
export function describeDowntime(events: readonly TimelineEvent[], endMs: number): string {
  const meter = measureService(events);
  if (meter.outages.length === 0) return "none";
  return `${meter.at(endMs) ? "over " : ""}${formatDuration(meter.longestMs(endMs))}`;
}
