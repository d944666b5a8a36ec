import type { Clock } from "@leaderlab/clock";
import { type DatabaseChoice, hasElection } from "../runtimes/node-flags.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";

/** An etcd that needs longer than this to store a key does not delay the start of the other nodes. */
const patienceMs = 1000;

/** The node to wait for, and its timeline. */
export interface AwaitCampaignParts {
  readonly name: string;
  readonly database: DatabaseChoice;
  readonly timeline: Timeline;
  /** The last event before the node was started. */
  readonly afterSeq: number;
  readonly clock: Clock;
}

/**
 * Waits until a started node has its key in the election, so that nodes queue in the order in which they were started;
 * or, without an election, its wallet, so that the next node finds it. Also ends when the node ends, and after a while:
 * a node without its etcd waits forever.
 */
export function awaitCampaign(parts: AwaitCampaignParts): Promise<void> {
  const { name, database, timeline, afterSeq, clock } = parts;
  const isIt = (event: TimelineEvent) => {
    if (!("node" in event) || event.node !== name) return false;
    if (event.kind === "exited") return true;
    if (hasElection(database)) return event.kind === "campaigning";
    return event.kind === "state" && event.state === "UNLOCKED";
  };
  const patience = new AbortController();
  const limitMs = hasElection(database) ? patienceMs : 10 * patienceMs;
  const timer = clock.setTimer(limitMs, () => patience.abort());
  const arrived = awaitEvent(timeline, isIt, { afterSeq, signal: patience.signal });
  return arrived.then(
    () => timer.cancel(),
    () => {},
  );
}
