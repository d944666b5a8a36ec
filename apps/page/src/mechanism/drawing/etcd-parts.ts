import { type KeyState, viewMembers } from "@leaderlab/lnd-cluster/state";
import { etcdStatus } from "../../view/etcd-status.ts";
import type { LeaseView } from "../mechanism-view.ts";
import {
  type DrawingInput,
  formatLeft,
  fractionLeft,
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
    own === undefined
      ? viewMissingKey(facts, input)
      : viewKey(own, facts.view.appearance === "dead", input),
    ...keys.filter((key) => key !== own).map((key) => viewKey(key, true, input)),
  ];
}

/** Beside etcd's members, a key or a lease would read as theirs unless it names its owner. */
function withOwner(text: string, owner: string, { state }: DrawingInput): string {
  return state.members.length > 0 ? `${owner}'s ${text.toLowerCase()}` : text;
}

function viewMissingKey({ node, view }: NodeFacts, input: DrawingInput): KeyPart {
  const { hasLostKey } = view;
  return {
    shows: `${node.name}.key`,
    states: [hasLostKey ? "deleted" : "none"],
    text: hasLostKey ? withOwner("Key deleted", node.name, input) : "No key",
    isProblem: hasLostKey,
    place: undefined,
    lease: {
      shows: `${node.name}.lease`,
      states: [hasLostKey ? "expired" : "none"],
      text: hasLostKey ? "lease expired" : "",
    },
  };
}

function viewKey(key: KeyState, isStale: boolean, input: DrawingInput): KeyPart {
  const place = input.state.queue.indexOf(key) + 1;
  const lease = input.mechanism?.queue.find((entry) => entry.lease.id === key.lease)?.lease;
  return {
    shows: `${key.node}.key`,
    states: listStates({ first: place === 1, queued: place > 1, stale: isStale }),
    text: withOwner(isStale ? "Stale key" : "Lease", key.node, input),
    place,
    lease: { shows: `${key.node}.lease`, ...viewLease(lease, input.isGuessing) },
  };
}

/** Describes the lease of a key that exists. A run without a trace has no `lease`. */
export function viewLease(lease: LeaseView | undefined, isGuessing: boolean): Omit<Part, "shows"> {
  if (lease === undefined) return { states: ["held"], text: "held" };
  if (isGuessing) return { states: [], text: "? s left" };
  if (lease.state === "frozen") return { states: ["frozen"], text: "paused" };
  return {
    states: listStates({ held: true, reset: lease.resetMs !== undefined }),
    text: lease.leftMs > lease.ttlMs ? "restarted" : `${formatLeft(lease.leftMs)} left`,
    fraction: fractionLeft(lease),
  };
}

/** Describes etcd as a whole, as the heading of the keys. */
export function viewEtcd({ state, events, atMs, isGuessing }: DrawingInput): Part {
  const shows = "etcd";
  const isDown = state.members.length === 0 && !state.isEtcdRunning && events.length > 0;
  if (isDown) return { shows, states: ["down"], text: "etcd is down", isProblem: true };
  if (state.members.length > 0 && !isGuessing && events.length > 0) {
    if (!etcdStatus(state).hasMajority)
      return { shows, states: ["noQuorum"], text: "etcd has no quorum", isProblem: true };
    return { shows, states: ["up"], text: "etcd has quorum" };
  }
  const starts = events.filter(({ kind }) => kind === "etcdStarted");
  const upMs = atMs - (starts.at(-1)?.atMs ?? 0);
  if (starts.length < 2) return { shows, states: ["up"], text: "etcd: the oldest key wins" };
  const text = upMs < 1000 ? "etcd is back" : `etcd, back for ${Math.round(upMs / 1000)} s`;
  return { shows, states: ["up", "restarted"], text };
}

/** Describes each member of etcd. Empty for a single-member etcd. */
export function viewMemberParts({ state }: DrawingInput): readonly Part[] {
  return viewMembers(state).map(({ name, appearance, caption }) => ({
    shows: name,
    states: [appearance],
    text: appearance === "leads" ? "etcd leader" : caption,
    isProblem: appearance === "cut" || appearance === "dead",
  }));
}
