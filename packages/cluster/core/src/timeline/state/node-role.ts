/** Names a node's state, in the same words for the playground, the lessons and `leaderlab status`. */
import { isPartition, selectsEtcdLink, selectsLink } from "@leaderlab/cluster-faults";
import { type ClusterState, type NodeState, placeOf } from "./cluster-state.ts";
import { viewMembers } from "./member-view.ts";

/** How a node is drawn. Each value has its own fill, border, icon and caption. */
export type NodeAppearance =
  /** It serves, and its key is in etcd. */
  | "leads"
  /** It leads, but it has no etcd, or the invoices that are sent to it fail. */
  | "failing"
  /** It still acts as the leader, but its key is gone. */
  | "keyless"
  /** It has been elected and is not serving yet. */
  | "starting"
  | "waits"
  /** Its process is paused. */
  | "frozen"
  | "dead"
  /** It is a standby whose key is gone, and that still takes over once no older key is left. */
  | "stranded"
  /** It is running but has no key yet, or there is no election. */
  | "runs";

/** The words for each appearance of a running node, and for the states that refine them. */
export const roleNames = {
  leads: "Leader",
  serves: "Serving",
  failing: "Leader, invoices failing",
  servesFailing: "Invoices failing",
  noEtcd: "Leader, no etcd",
  noQuorum: "Leader, no quorum",
  keyless: "Acts as leader, no key",
  starting: "Taking over",
  waits: "Standby",
  stranded: "Standby, no key",
  frozen: "Frozen",
  runs: "Starting",
  locked: "Locked",
  stopping: "Shutting down",
  stoppingKeyless: "Shutting down, no key",
} as const;

/** What is known about a node beyond the cluster's state. */
interface Observations {
  /** Whether its latest invoice request failed. Default: false. */
  readonly isFailing?: boolean | undefined;
  /** Whether the node's requests to etcd get a response. Default: `reachesEtcd`. */
  readonly hasEtcd?: boolean;
  /** Default: `isShuttingDown`. */
  readonly isStopping?: boolean;
}

/** Returns how a node is drawn, and what its state is called. */
export function describeRole(
  node: NodeState,
  state: ClusterState,
  observations: Observations = {},
): { readonly appearance: NodeAppearance; readonly role: string } {
  const base = getNodeAppearance(node, placeOf(node, state));
  if (base === "dead") return { appearance: base, role: describeExit(node) };
  const problem = base === "leads" ? findLeaderProblem(node, state, observations) : undefined;
  const appearance = problem ? "failing" : base;
  if (base !== "frozen" && (observations.isStopping ?? isShuttingDown(node)))
    return { appearance, role: roleNames[base === "keyless" ? "stoppingKeyless" : "stopping"] };
  return { appearance, role: roleNames[problem ?? getRole(node, base)] };
}

/** Returns the key in `roleNames` for a running node with this appearance. */
export function getRole(
  node: NodeState,
  appearance: Exclude<NodeAppearance, "dead">,
): keyof typeof roleNames {
  if (appearance !== "frozen" && node.state === "LOCKED") return "locked";
  return appearance === "leads" && !node.isElected ? "serves" : appearance;
}

function findLeaderProblem(
  { name, isElected }: NodeState,
  state: ClusterState,
  { isFailing, hasEtcd = reachesEtcd(state, name) }: Observations,
): keyof typeof roleNames | undefined {
  if (!isElected) return isFailing ? "servesFailing" : undefined;
  if (!hasEtcd) return lacksQuorum(state, name) ? "noQuorum" : "noEtcd";
  return isFailing ? "failing" : undefined;
}

/** Whether a node has begun to shut down, and has not exited yet. */
export function isShuttingDown({ status, hasFailedCheck = false }: NodeState): boolean {
  return status === "stopping" || (status === "running" && hasFailedCheck);
}

/** Returns the appearance of a node whose key has this position in the queue. */
export function getNodeAppearance(node: NodeState, queuePosition: number): NodeAppearance {
  if (node.status !== "running" && node.status !== "stopping") return "dead";
  if (node.isPaused) return "frozen";
  if (node.state === "SERVER_ACTIVE")
    return node.isElected && queuePosition === 0 ? "keyless" : "leads";
  if (node.isElected) return "starting";
  if (queuePosition > 0) return "waits";
  return node.hasLostKey ? "stranded" : "runs";
}

function describeExit({ status, exit, watchdogReason }: NodeState): string {
  if (status === "killed") return watchdogReason ? "Killed by watchdog" : "Killed";
  if (status === "exited") {
    // A recording that only polled the node has no exit code.
    return exit && exit.code === undefined ? "Exited" : `Exited (code ${exit?.code ?? 1})`;
  }
  return "Stopped";
}

/** Whether a node is partitioned from etcd. */
export function isPartitioned({ faults }: ClusterState, node: string): boolean {
  return faults.some(({ spec }) => isPartition(spec) && selectsEtcdLink(spec.link, node));
}

/** Whether Postgres can answer a node: it runs, and the link is up. True without Postgres. */
export function reachesPostgres(state: ClusterState, node: string): boolean {
  return state.isPostgresRunning !== false && findLinkCut(state, node, "postgres") === undefined;
}

/** Returns the kind of the fault that cuts a link, if one does. */
export function findLinkCut({ faults }: ClusterState, from: string, to: string) {
  return faults.find(({ spec }) => isPartition(spec) && selectsLink(spec.link, { from, to }))?.spec
    .kind;
}

/** Whether a node still reaches its member, but that member has no quorum behind it. */
export function lacksQuorum(state: ClusterState, name: string): boolean {
  const { member } = state.nodes.find((node) => node.name === name) ?? {};
  const isMemberUp = state.members.some(
    (each) => each.name === member && each.isRunning && !each.isPaused,
  );
  return isMemberUp && !isPartitioned(state, name) && !reachesEtcd(state, name);
}

/** Whether etcd can answer a node: it runs, the link is up, and the node's member has a quorum. */
export function reachesEtcd(state: ClusterState, name: string): boolean {
  if (isPartitioned(state, name)) return false;
  const member = state.nodes.find((node) => node.name === name)?.member;
  const appearance = viewMembers(state).find((view) => view.name === member)?.appearance;
  if (appearance === undefined) return state.isEtcdRunning;
  return appearance === "leads" || appearance === "follows" || appearance === "votes";
}
