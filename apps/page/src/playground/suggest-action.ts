import {
  type ClusterState,
  isShuttingDown,
  type StateHistory,
} from "@leaderlab/cluster-core/state";
import { isPartition, selectsEtcdLink } from "@leaderlab/cluster-faults";
import {
  type FaultButton,
  listAvailableActions,
  listEtcdActions,
  listFaultButtons,
} from "../available-actions.ts";
import { getFaultId } from "../faults.ts";
import {
  actsAsLeader,
  type DisplayedState,
  isSilent,
  type NodeView,
  viewNodes,
} from "../view/node-view.ts";

/** The time from seeing a repair offered to its taking effect. */
const reactionMs = 2000;

/**
 * Returns the playground's main action: the next step towards a healthy cluster, or else killing the
 * leader. A node that could lead without a key is killed before anything is repaired or started.
 * `effect` is the reason for such a kill, and otherwise empty.
 * `earlier` is the state of a moment ago. Every start passes through `LOCKED`, so a locked node
 * counts as the leader only if it was locked then too.
 */
export function suggestAction(
  state: DisplayedState,
  leasesAtRisk: ReadonlySet<string>,
  earlier?: ClusterState,
): FaultButton | undefined {
  const nodes = viewNodes(state);
  const kill = (node: NodeView | undefined, effect: string) => {
    const [button] = listFaultButtons(state, node?.name ?? "");
    return button && { ...button, effect };
  };
  const isElected = (node: NodeView) => state.nodes[nodes.indexOf(node)]?.isElected === true;
  const isAtRisk = (node: NodeView) =>
    leasesAtRisk.has(state.queue[node.queuePosition - 1]?.lease ?? "");
  const hasNoKey = (node: NodeView) =>
    node.queuePosition === 0 && (node.hasLostKey || isElected(node));
  const running = nodes.filter(({ appearance }) => appearance !== "dead");
  const leader = running.find((node) => actsAsLeader(node) && !hasNoKey(node) && !isAtRisk(node));
  // Behind a sound leader, a standby can be reconnected, and killed later if it does lose its key.
  const unsafe = running.filter((node) => hasNoKey(node) || (!leader && isAtRisk(node)));
  // An ongoing split brain ends first. Otherwise the standbys go first, so that none takes over.
  const isSplit = running.filter(isElected).length > 1;
  const victim =
    (isSplit ? unsafe.find((node) => hasNoKey(node) && isElected(node)) : undefined) ??
    unsafe.findLast((node) => !isElected(node)) ??
    unsafe[0];
  if (victim)
    return kill(victim, isSplit ? "to end the split brain" : "to recover without split brain");
  const repair = suggestRepair(state);
  if (repair) return { ...repair, effect: "" };
  const locked = running.find(({ name }) => isLocked(name, state) && isLocked(name, earlier));
  const target = leader ?? locked;
  const isSettling =
    state.nodes.some(isShuttingDown) ||
    nodes.some((node) => node.appearance === "runs" && node !== target);
  const button = kill(target ?? nodes[0], "");
  return button && { ...button, isDisabled: !target || isSettling };
}

function isLocked(name: string, state: ClusterState | undefined): boolean {
  return state?.nodes.find((node) => node.name === name)?.state === "LOCKED";
}

function suggestRepair(state: DisplayedState): FaultButton | undefined {
  if (!state.isEtcdRunning && !state.isStandalone) return listEtcdActions(state)[0];
  const [fault] = state.faults;
  if (fault !== undefined) {
    const caption = isPartition(fault.spec) ? "Heal the partition" : "Undo the fault";
    const on = getFaultId(fault.spec) ?? fault.id;
    return { action: { verb: "heal", on }, caption, effect: "", key: "C" };
  }
  // Members come first, because a dead leader's lease never runs out without a quorum.
  const repair = [...state.members, ...state.nodes]
    .flatMap(({ name }) => listAvailableActions(state, name))
    .find(({ action }) => action.verb === "resume" || action.verb === "start");
  // While a dead leader's lease runs out, the second half of a double click must not start it.
  const isDisabled =
    repair?.action.verb === "start" &&
    state.nodes.length > 1 &&
    state.queue[0]?.node === repair.action.on;
  return repair && { ...repair, isDisabled };
}

/**
 * Returns the leases whose sessions may have died, which neither lnd nor etcd reports until the key
 * is deleted. A session has at least two thirds of its TTL left when a fault begins, and reconnecting
 * can take as long again as the fault, so it is safe for one third.
 */
export function findLeasesAtRisk(
  history: Pick<StateHistory, "events" | "at">,
  nowMs: number,
  ttlMs: number,
): ReadonlySet<string> {
  const fromMs = nowMs - 2 * ttlMs;
  const times = history.events
    .filter(({ atMs, kind }) => atMs > fromMs && atMs <= nowMs && !kind.startsWith("invoice"))
    .map(({ atMs }) => atMs);
  const totals = new Map<string, number>();
  for (const [index, atMs] of [fromMs, ...times].entries()) {
    const durationMs = (times[index] ?? nowMs + reactionMs) - atMs;
    for (const lease of listDisturbedLeases(history.at(atMs)))
      totals.set(lease, (totals.get(lease) ?? 0) + durationMs);
  }
  return new Set([...totals.keys()].filter((lease) => (totals.get(lease) ?? 0) >= ttlMs / 3));
}

function listDisturbedLeases(state: ClusterState): readonly string[] {
  const hasFault = ({ name }: NodeView) =>
    state.faults.some(({ spec }) =>
      "link" in spec ? selectsEtcdLink(spec.link, name) : spec.kind === "rpcDelay",
    );
  return viewNodes(state)
    .filter((node) => isSilent(node, state) || hasFault(node))
    .flatMap(({ queuePosition }) => state.queue[queuePosition - 1]?.lease ?? []);
}
