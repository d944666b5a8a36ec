import { type ClusterState, formatSatoshis } from "@leaderlab/cluster/state";
import { etcdStatus } from "./etcd-status.ts";
import { formatDuration } from "./format-time.ts";
import { viewMembers } from "./member-view.ts";
import { displayName } from "./money-view.ts";
import {
  actsAsLeader,
  type DisplayedState,
  type NodeView,
  servesWithoutElection,
  viewNodes,
} from "./node-view.ts";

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
      : { ...splitBrain, detail: `Downtime: ${outageDuration}.` };
  }
  const [leader] = actingLeaders;
  const isFailing = leader !== undefined && state.failingNodes?.includes(leader.name) === true;
  if (state.isStandalone && nodes[0] !== undefined && (leader === undefined || isFailing)) {
    const detail = outageDuration === undefined ? "" : `Downtime: ${outageDuration}.`;
    const { name } = nodes[0];
    const title = leader ? `Invoices are failing on ${name}.` : `${name} isn't serving.`;
    return { title, detail, isProblem: true };
  }
  if (leader === undefined) return describeNoLeader(nodes, state, atMs);
  if (outageDuration !== undefined) {
    return describeOutage(leader, isFailing, state, `Downtime: ${outageDuration}.`);
  }
  if (leader.appearance === "keyless") {
    const detail = "Its lease has expired, and it hasn't noticed.";
    return {
      title: `${leader.name} is still acting as leader without a key.`,
      detail,
      isProblem: true,
    };
  }
  if (state.isStandalone || state.nodes.some(servesWithoutElection)) {
    return {
      title: `${leader.name} is serving.`,
      detail: describePayments(state) ?? "",
      isProblem: false,
    };
  }
  if (leader.isPartitioned) {
    const detail = "It is partitioned from etcd, but clients can still reach it.";
    return { title: `${leader.name} is the leader.`, detail, isProblem: false };
  }
  const note =
    describeEtcdOutage(state) ?? describeMembers(leader, nodes, state) ?? describePayments(state);
  if (note !== undefined)
    return { title: `${leader.name} is the leader.`, detail: note, isProblem: false };
  const [next] = nodes
    .filter(({ appearance }) => appearance === "waits")
    .toSorted((a, b) => a.queuePosition - b.queuePosition);
  const detail = next === undefined ? "No standby is available." : `${next.name} is next in line.`;
  return { title: `${leader.name} is the leader.`, detail, isProblem: false };
}

/** Describes an outage during which one node leads, which need not be the one that fails. */
function describeOutage(
  { name, appearance }: NodeView,
  isFailing: boolean,
  { proxyTarget, ready, isStandalone }: DisplayedState,
  detail: string,
): Headline {
  if (isFailing || appearance === "keyless") {
    return { title: `${name} is the leader, but invoices are failing.`, detail, isProblem: true };
  }
  const getsTraffic =
    proxyTarget === undefined ? (ready?.includes(name) ?? true) : proxyTarget === name;
  if (!getsTraffic) {
    return { title: `${name} is the leader, but gets no traffic.`, detail, isProblem: true };
  }
  const title = isStandalone ? `${name} is serving.` : `${name} is the leader.`;
  return { title, detail: "Waiting for its first invoice.", isProblem: false };
}

const noNodesHeadline: Headline = {
  title: "etcd is running.",
  detail: "No programs are connected yet.",
  isProblem: false,
};

/** Describes why a node's member cannot reach a quorum, if it cannot. */
function describeMemberProblem({ member }: NodeView, state: ClusterState): string | undefined {
  const appearance = viewMembers(state).find(({ name }) => name === member)?.appearance;
  if (appearance === "cut") return "its etcd member is partitioned";
  if (appearance === "dead") return "its etcd member is down";
  return appearance === "frozen" ? "its etcd member is frozen" : undefined;
}

/** Describes how the members' state affects the leader and the standbys. */
function describeMembers(
  leader: NodeView,
  nodes: readonly NodeView[],
  state: ClusterState,
): string | undefined {
  if (state.members.length === 0) return undefined;
  const problem = describeMemberProblem(leader, state);
  if (problem !== undefined) return `But ${problem}: its lease will expire.`;
  const strandedNode = nodes.find(({ appearance }) => appearance === "stranded");
  if (strandedNode === undefined) return undefined;
  const reason =
    describeMemberProblem(strandedNode, state) ?? "it has no key until it is restarted";
  return `${strandedNode.name} can't take over: ${reason}.`;
}

function describePayments(state: ClusterState): string | undefined {
  const [first] = state.payments;
  if (first === undefined) return undefined;
  const { satoshis, from, to } = first;
  return `${formatSatoshis(satoshis)} sat are in flight from ${displayName(from, state)} to ${displayName(to, state)}.`;
}

function describeSplitBrain(
  actingLeaders: readonly NodeView[],
  state: ClusterState,
  atMs: number,
  getKeyLostMs: (node: string) => number | undefined,
): Headline {
  const names = actingLeaders.map(({ name }) => name);
  const title =
    names.length === 2
      ? `Split brain: ${names.join(" and ")} are both acting as leader.`
      : `Split brain: ${names.length} leaders, one wallet.`;
  const keylessLeader = actingLeaders.find(({ appearance }) => appearance === "keyless");
  const problem = keylessLeader && describeMemberProblem(keylessLeader, state);
  if (problem !== undefined) {
    const detail = `${keylessLeader?.name} is still running, although ${problem}.`;
    return { title, detail, isProblem: true };
  }
  const lostMs = keylessLeader && getKeyLostMs(keylessLeader.name);
  const detail =
    keylessLeader === undefined || lostMs === undefined
      ? "Nothing stops them from writing to the same wallet."
      : `${keylessLeader.name} lost its key ${formatDuration(atMs - lostMs)} ago and is still running.`;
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
    return { title: "No leader yet.", detail: next, isProblem: false };
  const durationText =
    outage === undefined
      ? `No leader for ${formatDuration(atMs - noLeaderWindow.sinceMs)}.`
      : `Downtime: ${formatDuration(atMs - outage.fromMs)}.`;
  return {
    title: "No leader: the service is down.",
    detail: `${durationText} ${next}`,
    isProblem: true,
  };
}

/** Says that etcd can't elect anyone, if that is so. */
function describeEtcdOutage(state: ClusterState): string | undefined {
  if (state.members.length === 0)
    return state.isEtcdRunning ? undefined : "Failover is impossible while etcd is down.";
  return etcdStatus(state).isProblem
    ? "Failover is impossible while etcd has no leader."
    : undefined;
}

/** Says which node leads next, or what a failover is waiting for. */
export function describeSuccessor(nodes: readonly NodeView[], state: ClusterState): string {
  const [first] = state.queue;
  const etcdOutage = first && describeEtcdOutage(state);
  if (etcdOutage !== undefined) return etcdOutage;
  const startingNode = nodes.find(({ appearance }) => appearance === "starting");
  if (startingNode !== undefined) return `${startingNode.name} is taking over.`;
  const hasCandidate = nodes.some((node) => node.appearance !== "dead" && !actsAsLeader(node));
  if (first === undefined || !hasCandidate) return "No standby is available.";
  const holder = nodes.find(({ name }) => name === first.node);
  const isHolderSilent =
    holder === undefined || holder.isPartitioned || ["dead", "frozen"].includes(holder.appearance);
  return isHolderSilent
    ? `Failover has to wait until ${first.node}'s lease expires.`
    : `${first.node} is first in line.`;
}
