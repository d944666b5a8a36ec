import type { Clock } from "@leaderlab/clock";
import { type DatabaseChoice, hasElection } from "../runtimes/node-flags.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";

/** Options for `awaitCampaign`. */
export interface AwaitCampaignOptions {
  readonly name: string;
  readonly database: DatabaseChoice;
  readonly timeline: Timeline;
  /** The sequence number of the last event before the node was started. */
  readonly afterSeq: number;
  readonly clock: Clock;
  /** How long to wait for the key before starting the next node anyway. Default: 1000 ms. */
  readonly campaignTimeoutMs?: number | undefined;
}

/**
 * Waits until a newly started node has created its election key, so that nodes queue in start
 * order. Without an election, waits until the node has unlocked the wallet, so that the next node
 * does not create another. Also resolves if the node exits or the wait times out, because a node
 * that cannot reach etcd blocks forever.
 */
export function awaitCampaign(options: AwaitCampaignOptions): Promise<void> {
  const { name, database, timeline, afterSeq, clock, campaignTimeoutMs = 1000 } = options;
  const predicate = (event: TimelineEvent) => {
    if (!("node" in event) || event.node !== name) return false;
    if (event.kind === "exited") return true;
    if (hasElection(database)) return event.kind === "campaigning";
    return event.kind === "state" && event.state === "UNLOCKED";
  };
  const timeout = new AbortController();
  const timeoutMs = hasElection(database) ? campaignTimeoutMs : 10 * campaignTimeoutMs;
  const timer = clock.setTimer(timeoutMs, () => timeout.abort());
  const pendingEvent = awaitEvent(timeline, predicate, { afterSeq, signal: timeout.signal });
  return pendingEvent.then(
    () => timer.cancel(),
    () => {},
  );
}
