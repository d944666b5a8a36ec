import {
  type ClusterState,
  describeRole,
  isPartitioned,
  type NodeAppearance,
  type NodeState,
  type Outage,
  placeOf,
  reachesEtcd,
  roleNames,
} from "@leaderlab/cluster-core/state";
import { selectsEtcdLink } from "@leaderlab/cluster-faults";
import type { Safeguards } from "./safeguards.ts";

/** Whether a lab's own Postgres answers, or that the lab does not control the one that it uses. */
export type PostgresStatus = "running" | "paused" | "stopped" | "external";

/** The cluster's state at one point in time, with the ongoing outage, if any. */
export type DisplayedState = ClusterState & {
  readonly outage?: Outage | undefined;
  /** The nodes that failed their latest request. A leader is not to blame for those of others. */
  readonly failingNodes?: readonly string[];
  /** The nodes that have only just become `LOCKED`, a state that every start passes through. */
  readonly justLocked?: readonly string[];
  /** The user's programs that have their own link to a live lab's etcd. */
  readonly programs?: readonly string[];
  /** Whether the lab runs a single node without an election, and so without etcd. */
  readonly isStandalone?: boolean;
  /** Undefined unless a live lab uses Postgres. */
  readonly postgresStatus?: PostgresStatus | undefined;
  /** Undefined where they are unknown, as in a recording. */
  readonly safeguards?: Safeguards | undefined;
};

/** A node, as displayed. */
export interface NodeView {
  readonly name: string;
  readonly appearance: NodeAppearance;
  readonly caption: string;
  /** Its key's 1-based position in the election queue, or 0 if it has no key. */
  readonly queuePosition: number;
  readonly isPartitioned: boolean;
  /** The etcd member that it uses. Undefined for a single-member etcd. */
  readonly member: string | undefined;
  /** Whether it lost its last key without resigning. */
  readonly hasLostKey: boolean;
}

/** Returns the view of each node. */
export function viewNodes(state: DisplayedState): readonly NodeView[] {
  return state.nodes.map((node) => viewNode(state, node));
}

/** Returns the nodes that are `LOCKED`, but were not in the state of a moment ago. */
export function listJustLocked(
  { nodes }: ClusterState,
  getEarlier: () => ClusterState,
): readonly string[] {
  const isLocked = ({ state }: NodeState) => state === "LOCKED";
  return nodes
    .filter(isLocked)
    .map(({ name }) => name)
    .filter((name) => !getEarlier().nodes.some((node) => node.name === name && isLocked(node)));
}

/** Whether a node waits for its password, and is not just passing through `LOCKED`. */
export function staysLocked({ name, caption }: NodeView, state: DisplayedState): boolean {
  return caption === roleNames.locked && !state.justLocked?.includes(name);
}

/** Whether a node acts as the leader, legitimately or not. */
export function actsAsLeader({ appearance }: NodeView): boolean {
  return appearance === "leads" || appearance === "failing" || appearance === "keyless";
}

/** Whether a fault drops a node's keep-alives. */
export function losesKeepAlives({ name }: Pick<NodeState, "name">, state: ClusterState): boolean {
  const lease = state.nodes.find((node) => node.name === name)?.lease;
  return state.faults.some(
    ({ spec }) =>
      spec.kind === "dropKeepAlives" &&
      selectsEtcdLink(spec.link, name) &&
      (spec.lease === undefined || spec.lease === lease),
  );
}

/** Whether none of a node's keep-alives can reach etcd. */
export function isSilent(node: NodeView, state: ClusterState): boolean {
  const isHalted = node.appearance === "dead" || node.appearance === "frozen";
  return isHalted || losesKeepAlives(node, state) || !reachesEtcd(state, node.name);
}

/** Whether a node serves without ever having campaigned, because leader election is turned off. */
export function servesWithoutElection({ state, lease }: NodeState): boolean {
  return state === "SERVER_ACTIVE" && !lease;
}

function viewNode(state: DisplayedState, node: NodeState): NodeView {
  const queuePosition = placeOf(node, state);
  const isFailing = state.failingNodes?.includes(node.name);
  const { appearance, role } = describeRole(node, state, { isFailing });
  return {
    name: node.name,
    appearance,
    caption: role,
    queuePosition,
    isPartitioned: isPartitioned(state, node.name),
    member: node.member,
    hasLostKey: node.hasLostKey ?? false,
  };
}

/** Formats an ordinal such as `2nd`, `3rd` or `11th`. */
export function ordinal(queuePosition: number): string {
  const isTeen = Math.floor((queuePosition % 100) / 10) === 1;
  const suffix = isTeen ? undefined : ["th", "st", "nd", "rd"][queuePosition % 10];
  return `${queuePosition}${suffix ?? "th"}`;
}

/** The maximum number of nodes that get their own row. */
const maxRows = 5;

/**
 * Chooses the nodes that get their own row. If there are too many, it prefers leaders, nodes with a
 * problem, the selected node, and the next in line.
 */
export function selectVisibleNodes(
  nodes: readonly NodeView[],
  ...wanted: readonly (string | undefined)[]
): readonly NodeView[] {
  if (nodes.length <= maxRows) return nodes;
  const rank = ({ name, appearance, queuePosition, isPartitioned, hasLostKey }: NodeView) => {
    if (appearance !== "waits" && appearance !== "dead") return 0;
    if (wanted.includes(name) || isPartitioned) return 1;
    if (appearance !== "dead" || queuePosition > 0) return 1 + queuePosition;
    // A node whose lease expired explains a failover, so it ranks just below the first standbys.
    return hasLostKey ? 4.5 : 100;
  };
  const visibleNodes = new Set(nodes.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxRows));
  return nodes.filter((node) => visibleNodes.has(node));
}

/** Summarizes the nodes without a row: `and 25 more: 3 waiting, 22 down`. */
export function describeOthers(others: readonly NodeView[]): string {
  const caption: Partial<Record<NodeAppearance, string>> = {
    waits: "on standby",
    dead: "down",
    frozen: "frozen",
    stranded: "without a key",
  };
  const states = others.map(
    (node) => caption[node.appearance] ?? (actsAsLeader(node) ? "acting as leader" : "starting"),
  );
  const kinds = [...new Set(states)];
  if (kinds.length === 1) return `and ${others.length} more, ${kinds[0]}`;
  const counts = kinds.map((kind) => `${states.filter((state) => state === kind).length} ${kind}`);
  return `and ${others.length} more: ${counts.join(", ")}`;
}
