import { type KeyState, viewMembers } from "@leaderlab/cluster-core/state";
import { etcdStatus } from "../../view/etcd-status.ts";
import { isSilent, type NodeView } from "../../view/node-view.ts";
import type { LeaseView } from "../mechanism-view.ts";
import {
  type DrawingInput,
  findKeyLoss,
  formatLeft,
  fractionLeft,
  hasElection,
  listStates,
  type Part,
} from "./drawing-input.ts";
import type { NodeFacts } from "./node-parts.ts";

/** An election key, or the gap where it would be. */
export interface KeyPart extends Part {
  /** Its place in the queue, from 1. Undefined if there is no key. */
  readonly place: number | undefined;
  readonly lease: Part;
}

/** Describes a node's own key, followed by those that its earlier processes left behind. */
export function viewKeys(facts: NodeFacts, input: DrawingInput): readonly KeyPart[] {
  const { name, lease } = facts.node;
  const keys = input.state.queue.filter((key) => key.node === name);
  const own = keys.find((key) => key.lease === lease);
  return [
    own === undefined ? viewMissingKey(facts, input) : viewKey(own, facts, input),
    ...keys.filter((key) => key !== own).map((key) => viewKey(key, facts, input)),
  ];
}

/** Beside etcd's members, a key or a lease would read as theirs unless it names its owner. */
function withOwner(text: string, owner: string, { state }: DrawingInput): string {
  return state.members.length > 0 ? `${owner}'s ${text.toLowerCase()}` : text;
}

function viewMissingKey({ node, view }: NodeFacts, input: DrawingInput): KeyPart {
  const { hasLostKey } = view;
  const loss = hasLostKey ? findKeyLoss(node.lease, input) : undefined;
  const [state, text] = leaseEnds[loss === undefined ? "unknown" : (loss.removedBy ?? "expiry")];
  return {
    shows: `${node.name}.key`,
    states: [hasLostKey ? "deleted" : "none"],
    text: hasLostKey ? withOwner("Key deleted", node.name, input) : "No key",
    // The handover deletes the key on purpose, to shorten the downtime.
    isProblem: hasLostKey && loss?.removedBy !== "watchdog",
    place: undefined,
    lease: { shows: `${node.name}.lease`, states: [state], text },
  };
}

/** A key that was deleted directly leaves its lease alive, so there is nothing to say about that. */
const leaseEnds = {
  expiry: ["expired", "lease expired"],
  watchdog: ["revoked", "lease revoked"],
  revokeLease: ["revoked", "lease revoked"],
  wipe: ["wiped", "etcd was wiped"],
  deleteKey: ["none", ""],
  unknown: ["none", ""],
} as const;

function viewKey(key: KeyState, { node, view }: NodeFacts, input: DrawingInput): KeyPart {
  const isStale = key.lease !== node.lease || view.appearance === "dead";
  const place = input.state.queue.indexOf(key) + 1;
  const lease = input.mechanism?.queue.find((entry) => entry.lease.id === key.lease)?.lease;
  return {
    shows: `${key.node}.key`,
    states: listStates({ first: place === 1, queued: place > 1, stale: isStale }),
    text: withOwner(isStale ? "Stale key" : "Lease", key.node, input),
    place,
    lease: {
      shows: `${key.node}.lease`,
      ...(input.mechanism
        ? viewLease(lease, input.isGuessing)
        : viewUntracedLease(key, !isStale && isRenewing(view, input), input)),
    },
  };
}

/** Returns the time until a lease expires, or Infinity if it is not known to. */
function getLeftMs(key: KeyState | undefined, { leases, atMs }: DrawingInput): number {
  return Math.max(0, (leases.expiries.get(key?.lease ?? "") ?? Number.POSITIVE_INFINITY) - atMs);
}

/** How often a live lab reports its leases, in real milliseconds. */
const snapshotIntervalMs = 500;

/** Whether a node renews its lease on time: after a third of the TTL, or slightly later under load. */
export function isRenewing(view: NodeView, input: DrawingInput): boolean {
  const { state, leases, live } = input;
  const slackMs = 2 * snapshotIntervalMs * Math.max(1, live?.speed ?? 1);
  const leftMs = getLeftMs(state.queue[view.queuePosition - 1], input);
  return !isSilent(view, state) && leftMs >= (leases.ttlMs * 2) / 3 - slackMs;
}

/** Returns the time left on a live lab's lease. Undefined if the page was not watching then. */
function getReportedLeftMs({ lease }: KeyState, { live, leases, atMs }: DrawingInput) {
  const deadline = live?.monitor.findDeadline(lease, atMs);
  if (live === undefined || deadline === undefined) return undefined;
  // In a third of the TTL without a snapshot, the lease may have been renewed unseen.
  const unseenMs = Math.max(atMs - deadline.lastSeenMs, snapshotIntervalMs * live.speed);
  if (unseenMs > leases.ttlMs / 3) return undefined;
  return Math.min(leases.ttlMs, Math.max(0, deadline.expiresMs - atMs));
}

/** A lease whose deadline is unknown, or would give away an answer. */
const unknownLease = { states: [], text: "? s left" };

/** The events that can end a node's renewals, or make etcd restart every lease. */
const leaseDisturbance = /^(faultInjected|killed|paused|exited|nodeStarted|etcd(St|Res)|member)/;

/** Describes a lease whose renewals have stopped, but which is not known to expire. */
function boundLease({ node }: KeyState, { state, events, leases, atMs }: DrawingInput) {
  // If only the responses are lost, etcd still renews the lease.
  const mayBeRenewed = state.faults.some(
    ({ spec }) =>
      ("direction" in spec && spec.direction !== "both") || spec.kind === "dropKeepAlives",
  );
  const disturbance = events.findLast(
    (event) => leaseDisturbance.test(event.kind) && (!("node" in event) || event.node === node),
  );
  const maxLeftMs = leases.ttlMs - (atMs - (disturbance?.atMs ?? Number.NEGATIVE_INFINITY));
  if (mayBeRenewed || maxLeftMs <= 0) return unknownLease;
  return { text: `≤ ${formatLeft(maxLeftMs)} left`, fraction: maxLeftMs / leases.ttlMs };
}

/** Describes a lease without a trace. Unless a live lab reports its deadline, it is drawn full until renewals stop. */
function viewUntracedLease(key: KeyState, isRenewed: boolean, input: DrawingInput) {
  const { state, leases, isGuessing } = input;
  const held = { states: ["held"], text: formatLeft(leases.ttlMs), fraction: 1 };
  if (isGuessing) return unknownLease;
  // Without a quorum, etcd neither renews nor expires leases.
  const hasQuorum = state.members.length > 0 ? etcdStatus(state).hasMajority : state.isEtcdRunning;
  if (!hasQuorum) return { states: ["frozen"], text: "paused" };
  const reportedMs = getReportedLeftMs(key, input);
  const leftMs = reportedMs ?? getLeftMs(key, input);
  if (reportedMs === undefined && isRenewed) return held;
  if (leftMs > leases.ttlMs) return { ...boundLease(key, input), states: held.states };
  return { ...held, text: `${formatLeft(leftMs)} left`, fraction: leftMs / leases.ttlMs };
}

/** Describes the lease of a key that exists, as the trace records it. */
export function viewLease(lease: LeaseView | undefined, isGuessing: boolean): Omit<Part, "shows"> {
  if (lease === undefined) return { states: ["held"], text: "held" };
  if (isGuessing) return unknownLease;
  if (lease.state === "frozen") return { states: ["frozen"], text: "paused" };
  return {
    states: listStates({ held: true, reset: lease.resetMs !== undefined }),
    text: lease.leftMs > lease.ttlMs ? "restarted" : `${formatLeft(lease.leftMs)} left`,
    fraction: fractionLeft(lease),
  };
}

/** Describes etcd as a whole, as the heading of the keys. */
export function viewEtcd(input: DrawingInput): Part {
  const { state, events, atMs, isGuessing } = input;
  const shows = "etcd";
  if (!hasElection(input)) return { shows, states: ["unused"], text: "no election in etcd" };
  const isDown = state.members.length === 0 && !state.isEtcdRunning && events.length > 0;
  if (isDown) return { shows, states: ["down"], text: "etcd is down", isProblem: true };
  if (state.members.length > 0 && !isGuessing && events.length > 0) {
    const { hasMajority, sentence, isProblem } = etcdStatus(state);
    const states = [hasMajority ? "up" : "noQuorum"];
    if (input.shown.has("raft"))
      return { shows, states, text: sentence.join(" ").replace(/\.$/, ""), isProblem };
    const text = hasMajority ? "etcd has quorum" : "etcd has no quorum";
    return { shows, states, text, isProblem: !hasMajority };
  }
  const starts = events.filter(({ kind }) => kind === "etcdStarted");
  const upMs = atMs - (starts.at(-1)?.atMs ?? 0);
  if (starts.length < 2 || !input.shown.has("restart"))
    return { shows, states: ["up"], text: "etcd: the oldest key wins" };
  const text = upMs < 1000 ? "etcd is back" : `etcd, back for ${Math.round(upMs / 1000)} s`;
  return { shows, states: ["up", "restarted"], text };
}

/** Describes each member of etcd. Empty for a single-member etcd. */
export function viewMemberParts(input: DrawingInput): readonly Part[] {
  return viewMembers(input.state).map(({ name, appearance, caption }) => ({
    shows: name,
    states: [appearance],
    // Lessons about lnd leave out the Raft term.
    text: appearance === "leads" && !input.shown.has("raft") ? "etcd leader" : caption,
    isProblem: appearance === "cut" || appearance === "dead",
  }));
}
