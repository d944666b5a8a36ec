import { type Lane, protocolNames } from "@leaderlab/check-model";
import { type LaneChange, LaneRecorder } from "@leaderlab/check-orchestrators";
import type { Cluster, TimelineEvent } from "@leaderlab/cluster-core";
import { type LeaderTerm, newestLeaderAt, sortResponses } from "./leader-terms.ts";
import type { RequestResult } from "./requests.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

interface LaneContext {
  readonly getEventTime: (event: TimelineEvent) => number;
  readonly terms: readonly LeaderTerm[];
}

type Appearance = Omit<LaneChange, "atMs">;

/** Returns a lane for each node's state, and one per protocol that shows which node responded. */
export function buildLanes(
  { nodes, timeline }: Cluster,
  { responses, protocols, startMs }: TrafficRecorder,
  { getEventTime, terms }: LaneContext,
): readonly Lane[] {
  const endMs = responses.reduce((latest, { toMs }) => Math.max(latest, toMs), startMs);
  const recorder = new LaneRecorder();
  for (const { name } of nodes) {
    let previous: Appearance = { label: "down", tone: "down" };
    for (const event of timeline.events) {
      const appearance = "node" in event && event.node === name && eventAppearance(event, previous);
      if (!appearance) continue;
      if (event.kind !== "paused") previous = appearance;
      recorder.note(name, { atMs: getEventTime(event), ...appearance });
    }
  }
  for (const protocol of protocols) {
    const name = `proxy, ${protocolNames[protocol]}`;
    for (const response of sortResponses(responses, protocol)) {
      recorder.note(name, { atMs: response.fromMs, ...responseAppearance(response, terms) });
    }
  }
  return recorder.lanes(startMs, endMs);
}

function eventAppearance(event: TimelineEvent, previous: Appearance): Appearance | undefined {
  switch (event.kind) {
    case "nodeStarted":
    case "campaigning":
      return { label: "WAITING_TO_START", tone: "waiting" };
    case "state":
      return { label: event.state, tone: event.state === "SERVER_ACTIVE" ? "good" : "neutral" };
    case "killed":
    case "exited":
      return { label: "down", tone: "down" };
    case "paused":
      return { label: `stopped, ${previous.label}`, tone: "bad" };
    case "resumed":
      return previous;
    default:
      return undefined;
  }
}

function responseAppearance(
  { kind, node, fromMs }: RequestResult,
  terms: readonly LeaderTerm[],
): Appearance {
  if (kind === "follower") return { label: "a follower", tone: "bad" };
  if (node === undefined) return { label: kind, tone: kind === "hang" ? "bad" : "down" };
  const newestLeader = newestLeaderAt(terms, fromMs);
  return {
    label: node,
    tone: newestLeader === undefined || newestLeader.node === node ? "good" : "bad",
  };
}
