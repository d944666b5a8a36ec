import { causesOf, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { isPartition } from "@leaderlab/cluster-faults";

/**
 * Times a failover from the fault that caused it, for display. The event's own duration includes the
 * wait for the lease after a kill, but not after a freeze or a partition.
 */
export function timeFromFault(
  event: TimelineEvent,
  events: readonly TimelineEvent[],
): TimelineEvent {
  if (event.kind !== "failover") return event;
  const fault = causesOf(events, event).find((cause) => {
    if (cause.kind === "faultInjected")
      return isPartition(cause.spec) || cause.spec.kind === "dropKeepAlives";
    return cause.kind === "paused" && cause.node === event.from;
  });
  return fault === undefined ? event : { ...event, durationMs: event.atMs - fault.atMs };
}
