import type { LndRelease } from "@leaderlab/lnd-node";
import type { Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";

/** Notifies each node when its lease expires. */
export function forwardLeaseExpiries(timeline: Timeline, nodes: readonly ClusterNode[]): void {
  timeline.onEvent((event) => {
    if (event.kind !== "leaseExpired") return;
    nodes.find(({ name }) => name === event.node)?.noteExpired(event.lease);
  });
}

/**
 * Returns whether a node that finds no wallet gets a new one. That ends when the database is wiped,
 * because nobody would replace a lost wallet unasked.
 */
export function createWalletPolicy(timeline: Timeline, database: string): () => boolean {
  let isWiped = false;
  timeline.onEvent((event) => {
    if (event.kind === "wiped" && event.process === database) isWiped = true;
  });
  return () => !isWiped;
}

/**
 * Returns a function that lists the releases of the nodes that have led since the cluster started.
 * Earlier runs do not count, so that a stored lab starts whichever of its nodes is elected first.
 */
export function trackLeaderReleases(
  timeline: Timeline,
  nodes: readonly ClusterNode[],
): () => readonly LndRelease[] {
  const leaders = new Set<string>();
  timeline.onEvent((event) => {
    if (event.kind === "elected") leaders.add(event.node);
  });
  return () => nodes.filter(({ name }) => leaders.has(name)).map(({ lndRelease }) => lndRelease);
}
