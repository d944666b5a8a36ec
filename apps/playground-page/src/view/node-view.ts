import { type ClusterState, type NodeState, type Outage, placeOf } from "@leaderlab/cluster/state";

/** A cluster at one moment, and the outage that its customers are in. */
export type ShownState = ClusterState & { readonly outage?: Outage | undefined };

/** How a node looks: each has its own fill, border, sign and words. */
export type NodeLook =
  /** It serves, and its key is in etcd. */
  | "leads"
  /** It leads, but no invoice gets through. */
  | "failing"
  /** It still thinks it leads, but its key is gone. */
  | "keyless"
  /** It was elected, and does not serve yet. */
  | "starting"
  | "waits"
  /** Its process is paused. */
  | "frozen"
  | "dead"
  /** It waits, but its key is gone: it cannot take over until it is started again. */
  | "stranded"
  /** It runs, but has no key yet, or there is no election. */
  | "runs";

/** A node as the page shows it. */
export interface NodeView {
  readonly name: string;
  readonly look: NodeLook;
  readonly words: string;
  /** Its key's place in the queue, from 1 on; 0 without a key. */
  readonly place: number;
  readonly isCut: boolean;
  /** The member of etcd that it talks to; undefined when there is one etcd. */
  readonly member: string | undefined;
  /** Whether etcd has deleted its last key because the lease had run out. */
  readonly hasLostKey: boolean;
}

/** How each node looks at a moment. */
export function viewNodes(state: ShownState): readonly NodeView[] {
  return state.nodes.map((node) => viewNode(state, node));
}

/** Whether a node acts as the leader, rightly or not. */
export function actsAsLeader({ look }: NodeView): boolean {
  return look === "leads" || look === "failing" || look === "keyless";
}

function viewNode(state: ShownState, node: NodeState): NodeView {
  const place = placeOf(node, state);
  const own = lookOf(node, place);
  const look = own === "leads" && state.outage !== undefined ? "failing" : own;
  return {
    name: node.name,
    look,
    words: wordsOf(node, look, place),
    place,
    isCut: isCut(state, node.name),
    member: node.member,
    hasLostKey: node.hasLostKey ?? false,
  };
}

/** The look of a node whose key has this place in the queue. */
export function lookOf(node: NodeState, place: number): NodeLook {
  if (node.status !== "running" && node.status !== "stopping") return "dead";
  if (node.isPaused) return "frozen";
  if (node.state === "SERVER_ACTIVE") return node.isElected && place === 0 ? "keyless" : "leads";
  if (node.isElected) return "starting";
  if (place > 0) return "waits";
  return node.member !== undefined && node.hasLostKey ? "stranded" : "runs";
}

function wordsOf(node: NodeState, look: NodeLook, place: number): string {
  switch (look) {
    case "leads":
      return node.isElected ? "Leads and serves" : "Serves";
    case "keyless":
      return "Leads without a key";
    case "failing":
      return "Leads, invoices fail";
    case "starting":
      return node.state === "WAITING_TO_START" ? "Takes over" : `Takes over: ${node.state}`;
    case "waits":
      return place === 1 ? "Its turn is next" : `Waits, ${ordinal(place)} in line`;
    case "stranded":
      return "Cannot take over";
    case "frozen":
      return "Frozen";
    case "runs":
      return node.state === "WAITING_TO_START" ? "Starts" : (node.state ?? "Starts");
    case "dead":
      return deadWords(node);
  }
}

function deadWords({ status, exit }: NodeState): string {
  if (status === "killed") return "Killed";
  if (status === "exited") return `Ended with code ${exit?.code ?? 1}`;
  return "Stopped";
}

/** `2nd`, `3rd`, `11th`. */
export function ordinal(place: number): string {
  const isTeen = Math.floor((place % 100) / 10) === 1;
  const ending = isTeen ? undefined : ["th", "st", "nd", "rd"][place % 10];
  return `${place}${ending ?? "th"}`;
}

/** Whether a fault keeps a node from etcd. */
export function isCut({ faults }: ClusterState, node: string): boolean {
  return faults.some(
    ({ spec }) =>
      (spec.kind === "blackhole" || spec.kind === "reset") &&
      (spec.link === `${node}:etcd` || spec.link === "*:etcd"),
  );
}

/** At most this many nodes have a row of their own. */
const maxRows = 5;

/** The nodes that have a row of their own: with many, those that lead or have a problem, the selected one, and the next in line. */
export function shownNodes(
  nodes: readonly NodeView[],
  selected: string | undefined,
): readonly NodeView[] {
  if (nodes.length <= maxRows) return nodes;
  const weight = ({ name, look, place, isCut }: NodeView) => {
    if (look !== "waits" && look !== "dead") return 0;
    if (name === selected || isCut) return 1;
    return look === "dead" && place === 0 ? 100 : 1 + place;
  };
  const shown = new Set(
    nodes.toSorted((one, other) => weight(one) - weight(other)).slice(0, maxRows),
  );
  return nodes.filter((node) => shown.has(node));
}

/** The nodes without a row, in words: `and 25 more: 3 waiting, 22 down`. */
export function describeOthers(others: readonly NodeView[]): string {
  const words: Partial<Record<NodeLook, string>> = {
    waits: "waiting",
    dead: "down",
    frozen: "frozen",
    stranded: "without a key",
  };
  const states = others.map(
    (node) => words[node.look] ?? (actsAsLeader(node) ? "leading" : "starting"),
  );
  const kinds = [...new Set(states)];
  if (kinds.length === 1) return `and ${others.length} more, ${kinds[0]}`;
  const counts = kinds.map((kind) => `${states.filter((state) => state === kind).length} ${kind}`);
  return `and ${others.length} more: ${counts.join(", ")}`;
}
