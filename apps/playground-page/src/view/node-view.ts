import { type ClusterState, type NodeState, type Outage, placeOf } from "@leaderlab/cluster/state";

/** The cluster's state at one point in time, with the ongoing outage, if any. */
export type DisplayedState = ClusterState & {
  readonly outage?: Outage | undefined;
  /** The nodes that failed their latest request. A leader is not to blame for those of others. */
  readonly failingNodes?: readonly string[];
  /** The user's programs that have their own link to a live lab's etcd. */
  readonly programs?: readonly string[];
  /** Whether the lab runs a single node without an election, and so without etcd. */
  readonly isStandalone?: boolean;
};

/** How a node is drawn. Each value has its own fill, border, icon and caption. */
export type NodeAppearance =
  /** It serves, and its key is in etcd. */
  | "leads"
  /** It leads, but the invoices that are sent to it fail. */
  | "failing"
  /** It still acts as the leader, but its key is gone. */
  | "keyless"
  /** It has been elected and is not serving yet. */
  | "starting"
  | "waits"
  /** Its process is paused. */
  | "frozen"
  | "dead"
  /** It is a standby whose key is gone, so it cannot take over until it restarts. */
  | "stranded"
  /** It is running but has no key yet, or there is no election. */
  | "runs";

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
  /** Whether etcd deleted its last key because the lease expired. */
  readonly hasLostKey: boolean;
}

/** Returns the view of each node. */
export function viewNodes(state: DisplayedState): readonly NodeView[] {
  return state.nodes.map((node) => viewNode(state, node));
}

/** Whether a node acts as the leader, legitimately or not. */
export function actsAsLeader({ appearance }: NodeView): boolean {
  return appearance === "leads" || appearance === "failing" || appearance === "keyless";
}

/** Whether a node serves without ever having campaigned, because leader election is turned off. */
export function servesWithoutElection({ state, lease }: NodeState): boolean {
  return state === "SERVER_ACTIVE" && !lease;
}

function viewNode(state: DisplayedState, node: NodeState): NodeView {
  const queuePosition = placeOf(node, state);
  const base = getNodeAppearance(node, queuePosition);
  const appearance = base === "leads" && state.failingNodes?.includes(node.name) ? "failing" : base;
  return {
    name: node.name,
    appearance,
    caption: getCaption(node, appearance, queuePosition),
    queuePosition,
    isPartitioned: isPartitioned(state, node.name),
    member: node.member,
    hasLostKey: node.hasLostKey ?? false,
  };
}

/** Returns the appearance of a node whose key has this position in the queue. */
export function getNodeAppearance(node: NodeState, queuePosition: number): NodeAppearance {
  if (node.status !== "running" && node.status !== "stopping") return "dead";
  if (node.isPaused) return "frozen";
  if (node.state === "SERVER_ACTIVE")
    return node.isElected && queuePosition === 0 ? "keyless" : "leads";
  if (node.isElected) return "starting";
  if (queuePosition > 0) return "waits";
  return node.member !== undefined && node.hasLostKey ? "stranded" : "runs";
}

function getCaption(node: NodeState, appearance: NodeAppearance, queuePosition: number): string {
  switch (appearance) {
    case "leads":
      return node.isElected ? "Leader" : "Serving";
    case "keyless":
      return "Acting as leader, no key";
    case "failing":
      return "Leader, invoices failing";
    case "starting":
      return node.state === "WAITING_TO_START" ? "Taking over" : `Taking over: ${node.state}`;
    case "waits":
      return queuePosition === 1
        ? "Standby, first in line"
        : `Standby, ${ordinal(queuePosition)} in line`;
    case "stranded":
      return "No key: can't take over";
    case "frozen":
      return "Frozen";
    case "runs":
      return node.state === "WAITING_TO_START" ? "Starting" : (node.state ?? "Starting");
    case "dead":
      return deadCaption(node);
  }
}

function deadCaption({ status, exit }: NodeState): string {
  if (status === "killed") return "Killed";
  if (status === "exited") {
    // A recording that only polled the node has no exit code.
    return exit && exit.code === undefined ? "Exited" : `Exited (code ${exit?.code ?? 1})`;
  }
  return "Stopped";
}

/** Formats an ordinal such as `2nd`, `3rd` or `11th`. */
export function ordinal(queuePosition: number): string {
  const isTeen = Math.floor((queuePosition % 100) / 10) === 1;
  const suffix = isTeen ? undefined : ["th", "st", "nd", "rd"][queuePosition % 10];
  return `${queuePosition}${suffix ?? "th"}`;
}

/** Whether a node is partitioned from etcd. */
export function isPartitioned({ faults }: ClusterState, node: string): boolean {
  return faults.some(({ spec }) => {
    const cutsLink = spec.kind === "blackhole" || spec.kind === "reset";
    return cutsLink && (spec.link === `${node}:etcd` || spec.link === "*:etcd");
  });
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
