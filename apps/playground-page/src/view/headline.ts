import { type ClusterState, formatSatoshis } from "@leaderlab/cluster/state";
import { etcdStatus } from "./etcd-status.ts";
import { formatDuration } from "./format-time.ts";
import { viewMembers } from "./member-view.ts";
import { displayName } from "./money-view.ts";
import { actsAsLeader, type DisplayedState, type NodeView, viewNodes } from "./node-view.ts";

/** The status line at the top of the page: who leads, and what that means. */
export interface Headline {
  /**
   * The main sentence. It never contains a running timer, because screen readers announce every
   * change.
   */
  readonly title: string;
  readonly detail: string;
  readonly isProblem: boolean;
}

/**
 * Builds the headline for a point in time. `getKeyLostMs` returns when a node's key was last deleted.
 */
export function buildHeadline(
  state: DisplayedState,
  atMs: number,
  getKeyLostMs: (node: string) => number | undefined,
): Headline {
  const nodes = viewNodes(state);
  // Until the first event arrives, nothing is known about the cluster.
  if (nodes.length === 0 && state.isEtcdRunning) return noNodesHeadline;
  const actingLeaders = nodes.filter(actsAsLeader);
  const outageDuration = state.outage && formatDuration(atMs - state.outage.fromMs);
  if (actingLeaders.length > 1) {
    const splitBrain = describeSplitBrain(actingLeaders, state, atMs, getKeyLostMs);
    return outageDuration === undefined
      ? splitBrain
      : { ...splitBrain, detail: `No invoice for ${outageDuration}.` };
  }
  const [leader] = actingLeaders;
  if (leader === undefined) return describeNoLeader(nodes, state, atMs);
  if (outageDuration !== undefined) {
    const title = `${leader.name} leads, but no invoice gets through.`;
    return { title, detail: `None for ${outageDuration}.`, isProblem: true };
  }
  if (leader.appearance === "keyless") {
    const detail = "Its key is gone, and it does not know it yet.";
    return { title: `${leader.name} leads without a key.`, detail, isProblem: true };
  }
  if (leader.isPartitioned) {
    const detail = "It is cut off from etcd, and its clients still reach it.";
    return { title: `${leader.name} leads.`, detail, isProblem: false };
  }
  const note = describeMembers(leader, nodes, state) ?? describePayments(state);
  if (note !== undefined) return { title: `${leader.name} leads.`, detail: note, isProblem: false };
  const [next] = nodes
    .filter(({ appearance }) => appearance === "waits")
    .toSorted((a, b) => a.queuePosition - b.queuePosition);
  const detail =
    next === undefined ? "Nobody waits to take over." : `${next.name} is next in line.`;
  return { title: `${leader.name} leads.`, detail, isProblem: false };
}

const noNodesHeadline: Headline = {
  title: "There are no nodes.",
  detail: "This etcd is for programs of your own.",
  isProblem: false,
};

/** Describes why a node's member cannot reach a quorum, if it cannot. */
function describeMemberProblem({ member }: NodeView, state: ClusterState): string | undefined {
  const appearance = viewMembers(state).find(({ name }) => name === member)?.appearance;
  if (appearance === "cut") return "its member of etcd is cut off";
  if (appearance === "dead") return "its member of etcd is down";
  return appearance === "frozen" ? "its member of etcd is frozen" : undefined;
}

/** Describes how the members' state affects the leader and the standbys. */
function describeMembers(
  leader: NodeView,
  nodes: readonly NodeView[],
  state: ClusterState,
): string | undefined {
  if (state.members.length === 0) return undefined;
  if (etcdStatus(state).isProblem) return "While etcd has no leader, nobody can take over.";
  const problem = describeMemberProblem(leader, state);
  if (problem !== undefined) return `But ${problem}: its key will run out.`;
  const strandedNode = nodes.find(({ appearance }) => appearance === "stranded");
  if (strandedNode === undefined) return undefined;
  const reason =
    describeMemberProblem(strandedNode, state) ?? "its key is gone until it is started again";
  return `${strandedNode.name} cannot take over: ${reason}.`;
}

function describePayments({ payments: [first] }: ClusterState): string | undefined {
  if (first === undefined) return undefined;
  const { satoshis, from, to } = first;
  return `${formatSatoshis(satoshis)} sat are on their way from ${displayName(from)} to ${displayName(to)}.`;
}

function describeSplitBrain(
  actingLeaders: readonly NodeView[],
  state: ClusterState,
  atMs: number,
  getKeyLostMs: (node: string) => number | undefined,
): Headline {
  const names = actingLeaders.map(({ name }) => name);
  const title = `${names.slice(0, -1).join(", ")} and ${names.at(-1)} ${names.length === 2 ? "both" : "all"} lead.`;
  const keylessLeader = actingLeaders.find(({ appearance }) => appearance === "keyless");
  const problem = keylessLeader && describeMemberProblem(keylessLeader, state);
  if (problem !== undefined) {
    const detail = `${keylessLeader?.name} has not noticed that ${problem}.`;
    return { title, detail, isProblem: true };
  }
  const lostMs = keylessLeader && getKeyLostMs(keylessLeader.name);
  const detail =
    keylessLeader === undefined || lostMs === undefined
      ? "Nothing keeps them from writing to one wallet."
      : `${keylessLeader.name} lost its key ${formatDuration(atMs - lostMs)} ago and does not know it.`;
  return { title, detail, isProblem: true };
}

function describeNoLeader(
  nodes: readonly NodeView[],
  state: DisplayedState,
  atMs: number,
): Headline {
  const { outage, windows } = state;
  const next = describeSuccessor(nodes, state);
  const noLeaderWindow = windows.find(({ window }) => window === "noLeader");
  if (noLeaderWindow === undefined)
    return { title: "Nobody leads yet.", detail: next, isProblem: false };
  const durationText =
    outage === undefined
      ? `No leader for ${formatDuration(atMs - noLeaderWindow.sinceMs)}.`
      : `No invoice for ${formatDuration(atMs - outage.fromMs)}.`;
  return { title: "Nobody serves.", detail: `${durationText} ${next}`, isProblem: true };
}

function describeSuccessor(nodes: readonly NodeView[], { queue: [first] }: ClusterState): string {
  const startingNode = nodes.find(({ appearance }) => appearance === "starting");
  if (startingNode !== undefined) return `${startingNode.name} takes over.`;
  if (first === undefined) return "No node waits for the lead.";
  const holder = nodes.find(({ name }) => name === first.node);
  const isHolderDown =
    holder === undefined || holder.appearance === "dead" || holder.appearance === "frozen";
  return isHolderDown
    ? `${first.node}'s key stays first until its lease ends.`
    : `${first.node} is first in line.`;
}
