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
 * Builds the headline for a point in time. `keyLostAt` returns when a node's key was last deleted.
 */
export function buildHeadline(
  state: DisplayedState,
  atMs: number,
  keyLostAt: (node: string) => number | undefined,
): Headline {
  const nodes = viewNodes(state);
  // Until the first event arrives, nothing is known about the cluster.
  if (nodes.length === 0 && state.isEtcdRunning) return withoutNodes;
  const serving = nodes.filter(actsAsLeader);
  const outageDuration = state.outage && formatDuration(atMs - state.outage.fromMs);
  if (serving.length > 1) {
    const splitBrain = describeSplitBrain(serving, state, atMs, keyLostAt);
    return outageDuration === undefined
      ? splitBrain
      : { ...splitBrain, detail: `No invoice for ${outageDuration}.` };
  }
  const [leader] = serving;
  if (leader === undefined) return describeNoLeader(nodes, state, atMs);
  if (outageDuration !== undefined) {
    const title = `${leader.name} leads, but no invoice gets through.`;
    return { title, detail: `None for ${outageDuration}.`, isProblem: true };
  }
  if (leader.appearance === "keyless") {
    const detail = "Its key is gone, and it does not know it yet.";
    return { title: `${leader.name} leads without a key.`, detail, isProblem: true };
  }
  if (leader.isCut) {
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

const withoutNodes: Headline = {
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
  const stranded = nodes.find(({ appearance }) => appearance === "stranded");
  if (stranded === undefined) return undefined;
  const why = describeMemberProblem(stranded, state) ?? "its key is gone until it is started again";
  return `${stranded.name} cannot take over: ${why}.`;
}

function describePayments({ payments: [first] }: ClusterState): string | undefined {
  if (first === undefined) return undefined;
  const { satoshis, from, to } = first;
  return `${formatSatoshis(satoshis)} sat are on their way from ${displayName(from)} to ${displayName(to)}.`;
}

function describeSplitBrain(
  serving: readonly NodeView[],
  state: ClusterState,
  atMs: number,
  keyLostAt: (node: string) => number | undefined,
): Headline {
  const names = serving.map(({ name }) => name);
  const title = `${names.slice(0, -1).join(", ")} and ${names.at(-1)} ${names.length === 2 ? "both" : "all"} lead.`;
  const keyless = serving.find(({ appearance }) => appearance === "keyless");
  const problem = keyless && describeMemberProblem(keyless, state);
  if (problem !== undefined) {
    const detail = `${keyless?.name} has not noticed that ${problem}.`;
    return { title, detail, isProblem: true };
  }
  const lostMs = keyless && keyLostAt(keyless.name);
  const detail =
    keyless === undefined || lostMs === undefined
      ? "Nothing keeps them from writing to one wallet."
      : `${keyless.name} lost its key ${formatDuration(atMs - lostMs)} ago and does not know it.`;
  return { title, detail, isProblem: true };
}

function describeNoLeader(
  nodes: readonly NodeView[],
  state: DisplayedState,
  atMs: number,
): Headline {
  const { outage, windows } = state;
  const next = describeNext(nodes, state);
  const vacancy = windows.find(({ window }) => window === "noLeader");
  if (vacancy === undefined) return { title: "Nobody leads yet.", detail: next, isProblem: false };
  const durationText =
    outage === undefined
      ? `No leader for ${formatDuration(atMs - vacancy.sinceMs)}.`
      : `No invoice for ${formatDuration(atMs - outage.fromMs)}.`;
  return { title: "Nobody serves.", detail: `${durationText} ${next}`, isProblem: true };
}

function describeNext(nodes: readonly NodeView[], { queue: [first] }: ClusterState): string {
  const starting = nodes.find(({ appearance }) => appearance === "starting");
  if (starting !== undefined) return `${starting.name} takes over.`;
  if (first === undefined) return "No node waits for the lead.";
  const holder = nodes.find(({ name }) => name === first.node);
  const isGone =
    holder === undefined || holder.appearance === "dead" || holder.appearance === "frozen";
  return isGone
    ? `${first.node}'s key stays first until its lease ends.`
    : `${first.node} is first in line.`;
}
