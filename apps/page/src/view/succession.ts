import {
  type ClusterState,
  isShuttingDown,
  type KeyState,
  type NodeAppearance,
  reachesEtcd,
} from "@leaderlab/cluster-core/state";
import { etcdStatus } from "./etcd-status.ts";
import { actsAsLeader, type DisplayedState, staysLocked, viewNodes } from "./node-view.ts";

/** Says what threatens the next failover, if anything does. */
export function describeThreat(state: DisplayedState): string | undefined {
  const starting = findNode(state, "starting");
  if (starting && staysLocked(starting, state) && starting.queuePosition > 0)
    return `${starting.name} is elected, but its wallet is locked.`;
  if (starting !== undefined) {
    return `${starting.name} is taking over${starting.queuePosition === 0 ? " without a key" : ""}.`;
  }
  const etcdOutage = describeEtcdOutage(state);
  if (etcdOutage !== undefined) return etcdOutage;
  const stranded = findNode(state, "stranded");
  return stranded && `${stranded.name} has lost its key, but may still take over without one.`;
}

/** Says who is behind the leader in the election. */
export function describeNextInLine(state: ClusterState): string {
  const key = state.queue[1];
  if (key === undefined) return emptyLine;
  const problem = describeOwnerProblem(key, state);
  return problem
    ? `${key.node}'s key is next in line, but ${problem}.`
    : `${key.node} is next in line.`;
}

/** Says which node leads next, or what a failover is waiting for. */
export function describeSuccessor(state: DisplayedState): string {
  const threat = describeThreat(state);
  if (threat !== undefined) return threat;
  const [first] = state.queue;
  const hasCandidate = viewNodes(state).some(
    (node) => node.appearance !== "dead" && !actsAsLeader(node),
  );
  if (!hasCandidate) return describeDatabaseExits(state) ?? "No standby is running.";
  if (first === undefined) return emptyLine;
  const problem = describeOwnerProblem(first, state);
  const isDown = state.nodes.some((node) => node.lease === first.lease && node.state === null);
  const end = isDown && state.safeguards?.handover ? "is revoked or expires" : "expires";
  return problem
    ? `${first.node}'s key stays first in line until its lease ${end}, although ${problem}.`
    : `${first.node} is first in line.`;
}

/** Names the nodes that exited with an error of their database, if any did. */
function describeDatabaseExits({ nodes }: ClusterState): string | undefined {
  const names = nodes
    .filter(({ status, exit }) => status === "exited" && /open database/.test(exit?.message ?? ""))
    .map(({ name }) => name);
  if (names.length === 0) return undefined;
  const who = names.length > 2 ? `${names.length} nodes` : names.join(" and ");
  return `No standby is running: ${who} could not open the database, and exited.`;
}

const emptyLine = "No standby is in line.";

/** Returns the first node with this appearance that is not shutting down. */
function findNode(state: ClusterState, appearance: NodeAppearance) {
  const nodes = state.nodes.filter((node) => !isShuttingDown(node));
  return viewNodes({ ...state, nodes }).find((node) => node.appearance === appearance);
}

/** Says that etcd can't elect anyone, if that is so. */
function describeEtcdOutage(state: ClusterState): string | undefined {
  if (state.nodes.length === 0) return undefined;
  if (!state.isEtcdRunning) return "Failover is impossible while etcd is down.";
  const lacksLeader = state.members.length > 0 && etcdStatus(state).isProblem;
  return lacksLeader ? "Failover is impossible while etcd has no leader." : undefined;
}

/** Says why the node that wrote a key isn't renewing it. Nothing is known about other programs. */
function describeOwnerProblem(key: KeyState, state: ClusterState): string | undefined {
  const node =
    state.nodes.find(({ lease }) => lease === key.lease) ??
    state.nodes.find(({ name }) => name === key.node);
  if (node === undefined) return undefined;
  if (node.state === null) return "the node is down";
  if (node.lease !== key.lease) return "the node has restarted";
  if (node.isPaused) return "the node is frozen";
  return reachesEtcd(state, node.name) ? undefined : "the node is cut off from etcd";
}
