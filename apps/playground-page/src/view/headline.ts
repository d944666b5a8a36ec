import { type ClusterState, formatSatoshis } from "@leaderlab/cluster/state";
import { etcdStatus } from "./etcd-status.ts";
import { formatSpan } from "./format-time.ts";
import { viewMembers } from "./member-view.ts";
import { spokenName } from "./money-view.ts";
import { actsAsLeader, type NodeView, type ShownState, viewNodes } from "./node-view.ts";

/** The sentence above everything: who leads, and what follows from it. */
export interface Headline {
  /** Never contains a running number: it is read aloud when it changes. */
  readonly title: string;
  readonly more: string;
  readonly isBad: boolean;
}

/** Who leads at a moment. `lostAt` says when a node's key was deleted last before it. */
export function headlineOf(
  state: ShownState,
  atMs: number,
  lostAt: (node: string) => number | undefined,
): Headline {
  const nodes = viewNodes(state);
  // Before the first event arrives, nothing is known of the cluster.
  if (nodes.length === 0 && state.isEtcdRunning) return withoutNodes;
  const serving = nodes.filter(actsAsLeader);
  const gap = state.outage && formatSpan(atMs - state.outage.fromMs);
  if (serving.length > 1) {
    const several = describeSeveral(serving, state, atMs, lostAt);
    return gap === undefined ? several : { ...several, more: `No invoice for ${gap}.` };
  }
  const [leader] = serving;
  if (leader === undefined) return describeNone(nodes, state, atMs);
  if (gap !== undefined) {
    const title = `${leader.name} leads, but no invoice gets through.`;
    return { title, more: `None for ${gap}.`, isBad: true };
  }
  if (leader.look === "keyless") {
    const more = "Its key is gone, and it does not know it yet.";
    return { title: `${leader.name} leads without a key.`, more, isBad: true };
  }
  if (leader.isCut) {
    const more = "It is cut off from etcd, and its clients still reach it.";
    return { title: `${leader.name} leads.`, more, isBad: false };
  }
  const about = aboutMembers(leader, nodes, state) ?? aboutPayments(state);
  if (about !== undefined) return { title: `${leader.name} leads.`, more: about, isBad: false };
  const [next] = nodes
    .filter(({ look }) => look === "waits")
    .toSorted((one, other) => one.place - other.place);
  const more = next === undefined ? "Nobody waits to take over." : `${next.name} is next in line.`;
  return { title: `${leader.name} leads.`, more, isBad: false };
}

const withoutNodes: Headline = {
  title: "There are no nodes.",
  more: "This etcd is for programs of your own.",
  isBad: false,
};

/** What keeps a node's member from the majority of etcd. */
function problemOfMember({ member }: NodeView, state: ClusterState): string | undefined {
  const look = viewMembers(state).find(({ name }) => name === member)?.look;
  if (look === "cut") return "its member of etcd is cut off";
  if (look === "dead") return "its member of etcd is down";
  return look === "frozen" ? "its member of etcd is frozen" : undefined;
}

/** What the members of etcd mean for a leader, and for those who wait. */
function aboutMembers(
  leader: NodeView,
  nodes: readonly NodeView[],
  state: ClusterState,
): string | undefined {
  if (state.members.length === 0) return undefined;
  if (etcdStatus(state).isBad) return "While etcd has no leader, nobody can take over.";
  const problem = problemOfMember(leader, state);
  if (problem !== undefined) return `But ${problem}: its key will run out.`;
  const stranded = nodes.find(({ look }) => look === "stranded");
  if (stranded === undefined) return undefined;
  const why = problemOfMember(stranded, state) ?? "its key is gone until it is started again";
  return `${stranded.name} cannot take over: ${why}.`;
}

function aboutPayments({ payments: [first] }: ClusterState): string | undefined {
  if (first === undefined) return undefined;
  const { satoshis, from, to } = first;
  return `${formatSatoshis(satoshis)} sat are on their way from ${spokenName(from)} to ${spokenName(to)}.`;
}

function describeSeveral(
  serving: readonly NodeView[],
  state: ClusterState,
  atMs: number,
  lostAt: (node: string) => number | undefined,
): Headline {
  const names = serving.map(({ name }) => name);
  const title = `${names.slice(0, -1).join(", ")} and ${names.at(-1)} ${names.length === 2 ? "both" : "all"} lead.`;
  const keyless = serving.find(({ look }) => look === "keyless");
  const problem = keyless && problemOfMember(keyless, state);
  if (problem !== undefined) {
    const more = `${keyless?.name} has not noticed that ${problem}.`;
    return { title, more, isBad: true };
  }
  const lostMs = keyless && lostAt(keyless.name);
  const more =
    keyless === undefined || lostMs === undefined
      ? "Nothing keeps them from writing to one wallet."
      : `${keyless.name} lost its key ${formatSpan(atMs - lostMs)} ago and does not know it.`;
  return { title, more, isBad: true };
}

function describeNone(nodes: readonly NodeView[], state: ShownState, atMs: number): Headline {
  const { outage, windows } = state;
  const next = describeNext(nodes, state);
  const vacancy = windows.find(({ window }) => window === "noLeader");
  if (vacancy === undefined) return { title: "Nobody leads yet.", more: next, isBad: false };
  const lasts =
    outage === undefined
      ? `No leader for ${formatSpan(atMs - vacancy.sinceMs)}.`
      : `No invoice for ${formatSpan(atMs - outage.fromMs)}.`;
  return { title: "Nobody serves.", more: `${lasts} ${next}`, isBad: true };
}

function describeNext(nodes: readonly NodeView[], { queue: [first] }: ClusterState): string {
  const starting = nodes.find(({ look }) => look === "starting");
  if (starting !== undefined) return `${starting.name} takes over.`;
  if (first === undefined) return "No node waits for the lead.";
  const holder = nodes.find(({ name }) => name === first.node);
  const isGone = holder === undefined || holder.look === "dead" || holder.look === "frozen";
  return isGone
    ? `${first.node}'s key stays first until its lease ends.`
    : `${first.node} is first in line.`;
}
