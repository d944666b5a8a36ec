import {
  type ClusterState,
  isShuttingDown,
  type StateHistory,
} from "@leaderlab/cluster-core/state";
import { type FaultSpec, isPartition, selectsEtcdLink } from "@leaderlab/cluster-faults";
import {
  type FaultButton,
  isRepair,
  listAvailableActions,
  listEtcdActions,
  listFaultButtons,
  listPostgresButtons,
} from "../available-actions.ts";
import { getFaultId } from "../faults.ts";
import { etcdStatus } from "../view/etcd-status.ts";
import {
  actsAsLeader,
  type DisplayedState,
  isSilent,
  type NodeView,
  staysLocked,
  viewNodes,
} from "../view/node-view.ts";

/** The time from seeing a repair offered to its taking effect. */
const reactionMs = 2000;

/** The playground's main action. */
export interface SuggestedAction extends FaultButton {
  /** Set if the action kills a node before etcd is repaired: why, and the repair that it puts off. */
  readonly detour?: { readonly reason: string; readonly repair: FaultButton };
}

/**
 * Returns the playground's main action: the next step towards a healthy cluster, or else killing the
 * leader. A node that could lead without a key is killed before anything is repaired or started.
 * `effect` is the reason for such a kill, and otherwise empty.
 */
export function suggestAction(
  state: DisplayedState,
  leasesAtRisk: ReadonlySet<string>,
): SuggestedAction | undefined {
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
  if (victim) {
    // A frozen leader serves nobody, so its split brain is yet to come.
    const isServingTwice = running.filter(actsAsLeader).length > 1;
    const effect = isServingTwice ? "to end the split brain" : "to recover without split brain";
    const button = kill(victim, effect);
    const detour = isServingTwice ? undefined : explainDetour(victim, state);
    return button && { ...button, ...(detour && { detour }) };
  }
  const repair = suggestRepair(state);
  if (repair) return { ...repair, effect: "" };
  const locked = running.find((node) => staysLocked(node, state));
  const target = leader ?? locked;
  const isSettling =
    state.nodes.some(isShuttingDown) ||
    nodes.some((node) => node.appearance === "runs" && node !== target);
  const button = kill(target ?? nodes[0], "");
  return button && { ...button, isDisabled: !target || isSettling };
}

function explainDetour({ name }: NodeView, state: DisplayedState): SuggestedAction["detour"] {
  const hasQuorum = state.members.length > 0 ? etcdStatus(state).hasMajority : state.isEtcdRunning;
  const repair = hasQuorum ? undefined : suggestRepair(state);
  const reason = `${name} may lose its lease unnoticed in this outage, and lead without a key once etcd is back.`;
  return repair && !repair.isDisabled ? { reason, repair } : undefined;
}

function suggestRepair(state: DisplayedState): FaultButton | undefined {
  if (!state.isEtcdRunning && !state.isStandalone) return listEtcdActions(state)[0];
  const postgres = listPostgresButtons(state.postgresStatus).find(({ action }) => isRepair(action));
  if (postgres !== undefined) return postgres;
  const [fault] = state.faults;
  if (fault !== undefined) {
    const caption = isPartition(fault.spec) ? "Heal the partition" : "Undo the fault";
    const on = getFaultId(fault.spec) ?? fault.id;
    return { action: { verb: "heal", on }, caption, effect: "", key: "C" };
  }
  if (state.isPostgresRunning === false) {
    // No node can start without its database, so killing or starting one would only do harm.
    const action = { verb: "start", on: "postgres" } as const;
    return { action, caption: "Waiting for Postgres", effect: "", key: "", isDisabled: true };
  }
  // Members come first, because a dead leader's lease never runs out without a quorum.
  const repair = [...state.members, ...state.nodes]
    .flatMap(({ name }) => listAvailableActions(state, name))
    .find(({ action }) => isRepair(action));
  // A dead leader is not offered until its lease has run out, which is the thing to watch.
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
    for (const lease of listDisturbedLeases(history.at(atMs), ttlMs))
      totals.set(lease, (totals.get(lease) ?? 0) + durationMs);
  }
  return new Set([...totals.keys()].filter((lease) => (totals.get(lease) ?? 0) >= ttlMs / 3));
}

/** A link that is this fast carries keep-alives without a noticeable delay. */
const ampleBytesPerSecond = 100_000;

/** Returns how long a fault can hold up a keep-alive and its response. */
function estimateDelayMs(spec: FaultSpec): number {
  if (spec.kind === "latency") return 2 * (spec.latencyMs + (spec.jitterMs ?? 0));
  if (spec.kind === "rpcDelay") return spec.delayMs;
  const isAmple = spec.kind === "bandwidth" && spec.bytesPerSecond >= ampleBytesPerSecond;
  return isAmple ? 0 : Number.POSITIVE_INFINITY;
}

/** A lease is renewed with two thirds of its TTL to spare, so a delay of one sixth is harmless. */
function listDisturbedLeases(state: ClusterState, ttlMs: number): readonly string[] {
  const hasFault = ({ name }: NodeView) =>
    state.faults
      .map(({ spec }) => spec)
      .filter((spec) =>
        "link" in spec ? selectsEtcdLink(spec.link, name) : spec.kind === "rpcDelay",
      )
      .reduce((totalMs, spec) => totalMs + estimateDelayMs(spec), 0) >
    ttlMs / 6;
  return viewNodes(state)
    .filter((node) => isSilent(node, state) || hasFault(node))
    .flatMap(({ queuePosition }) => state.queue[queuePosition - 1]?.lease ?? []);
}
