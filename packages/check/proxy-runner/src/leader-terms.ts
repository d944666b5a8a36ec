import type { Protocol } from "@leaderlab/check-model";
import type { Clock } from "@leaderlab/clock";
import type { Cluster, TimelineEvent } from "@leaderlab/cluster-core";
import type { RequestResult } from "./requests.ts";

/** The start of a node's term as leader, on the same clock as the responses. */
export interface LeaderTerm {
  readonly node: string;
  readonly fromMs: number;
}

/** Returns a function that converts an event's time to the clock of the responses. */
export function eventClock(clock: Clock): (event: TimelineEvent) => number {
  const offsetMs = clock.now() - clock.unixNow();
  return ({ unixMs }) => unixMs + offsetMs;
}

export function listLeaderTerms(
  { timeline }: Cluster,
  getEventTime: (event: TimelineEvent) => number,
): readonly LeaderTerm[] {
  return timeline.events.flatMap((event) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE"
      ? [{ node: event.node, fromMs: getEventTime(event) }]
      : [],
  );
}

/** Returns the most recently elected leader at a point in time. */
export function newestLeaderAt(terms: readonly LeaderTerm[], atMs: number): LeaderTerm | undefined {
  return terms.findLast(({ fromMs }) => fromMs <= atMs);
}

/** Returns one protocol's responses, in the order in which their requests were sent. */
export function sortResponses(
  responses: readonly RequestResult[],
  protocol: Protocol,
): readonly RequestResult[] {
  return responses
    .filter((response) => response.protocol === protocol)
    .toSorted((a, b) => a.fromMs - b.fromMs);
}

/** Returns the responses from an old leader to requests sent after a newer one began to serve. */
export function findStaleResponses(
  responses: readonly RequestResult[],
  terms: readonly LeaderTerm[],
): readonly RequestResult[] {
  return responses.filter(({ node, fromMs }) => {
    const newest = newestLeaderAt(terms, fromMs);
    return (
      node !== undefined && newest !== undefined && newest.node !== node && newest.fromMs < fromMs
    );
  });
}

/** Counts how often the responding node changed from one request to the next. */
export function countSwitches(responses: readonly RequestResult[]): number {
  const nodes = responses.flatMap(({ node }) => (node === undefined ? [] : [node]));
  return nodes.filter((node, index) => index > 0 && node !== nodes[index - 1]).length;
}
