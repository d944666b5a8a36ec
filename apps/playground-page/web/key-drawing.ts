import type { ClusterState, KeyState } from "@leaderlab/cluster/state";
import { etcdStatus } from "../src/view/etcd-status.ts";
import type { NodeView } from "../src/view/node-view.ts";
import { make, type PageChild } from "./elements.ts";

/** Where a key is drawn, in its node's row. */
export interface KeyPlace {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** What is known about leases at the drawn moment. */
export interface LeaseView {
  /** When leases end that are no longer renewed, by their ids; the others are kept alive. */
  readonly leaseEnds: ReadonlyMap<string, number>;
  readonly hidesCountdown?: boolean;
  readonly atMs: number;
  readonly ttlMs: number;
  readonly isNarrow: boolean;
}

/** Draws a node's key in etcd, with its place in the queue and what is left of its lease. */
export function drawKey(
  node: NodeView,
  state: ClusterState,
  place: KeyPlace,
  leases: LeaseView,
): Element {
  const key = state.queue[node.place - 1];
  const { x, y, width, height } = place;
  const isFirst = node.place === 1;
  const middle = y + height / 2;
  const box = { x, y: y + 4, width, height: height - 8, rx: 8 };
  if (key === undefined) {
    const isMissed = node.look === "keyless" || node.look === "stranded";
    const text = { x: x + width / 2, y: middle + 5, "text-anchor": "middle" };
    const isNamed = node.member !== undefined && node.hasLostKey && !leases.isNarrow;
    return make(
      "g",
      {},
      make("rect", { ...box, class: "key none" }),
      make(
        "text",
        { ...text, y: middle + (isNamed ? -4 : 5), class: isMissed ? "bad strong" : "quiet" },
        "no key",
      ),
      isNamed &&
        make(
          "text",
          { ...text, y: middle + 17, class: "quiet small" },
          `${node.name}'s lease ended`,
        ),
    );
  }
  const number = { x: x + 24, y: middle + 5, "text-anchor": "middle" };
  const lease = viewLease(key, state, leases);
  const label = `Key ${node.place} of ${state.queue.length}, ${node.name}, ${lease.words}`;
  return make(
    "g",
    { "data-place": node.place, role: "img", "aria-label": label },
    make("rect", { ...box, class: isFirst ? "key first" : "key" }),
    !leases.isNarrow &&
      make("circle", { cx: x + 24, cy: middle, r: 13, class: isFirst ? "place first" : "place" }),
    !leases.isNarrow &&
      make("text", { ...number, class: isFirst ? "on strong" : "strong" }, String(node.place)),
    ...drawLease(lease, node, place, leases.isNarrow),
  );
}

/** What is left of a lease. */
interface LeaseLeft {
  readonly words: string;
  /** Of its whole time, from 0 to 1. */
  readonly share: number;
  readonly look: "kept" | "ending" | "stuck";
}

function viewLease(
  { lease }: KeyState,
  state: ClusterState,
  { leaseEnds, atMs, ttlMs, hidesCountdown }: LeaseView,
): LeaseLeft {
  if (hidesCountdown) return { words: `${ttlMs / 1000} s lease`, share: 0.9, look: "kept" };
  const endMs = leaseEnds.get(lease);
  const leftMs = endMs === undefined ? ttlMs : Math.max(0, endMs - atMs);
  // Without a majority of its members, etcd neither renews a lease nor ends one.
  if (state.members.length > 0 && !etcdStatus(state).hasMajority) {
    return { words: "not renewed", share: 0.9, look: "stuck" };
  }
  // One that is kept alive is renewed after a third of its time, and a little later on a busy machine.
  if (endMs !== undefined && leftMs < (ttlMs * 2) / 3 - 1000) {
    const left = `${Math.ceil(leftMs / 1000)} s`;
    // Beside a node's name, "ends" would be said of the node.
    const words = state.members.length > 0 ? `${left} left` : `ends in ${left}`;
    return { words, share: leftMs / ttlMs, look: "ending" };
  }
  return { words: "kept alive", share: 0.9, look: "kept" };
}

/** A bar that gets shorter only when the lease is not renewed. */
function drawLease(
  { words, share, look }: LeaseLeft,
  { name, place: number, member }: NodeView,
  { x, y, width, height }: KeyPlace,
  isNarrow: boolean,
): readonly PageChild[] {
  // Between a node and its key are the members, if there are any.
  const isNamed = member !== undefined && !isNarrow;
  const position = number === 1 ? "1 leads" : `${number} waits`;
  const startX = x + (isNarrow ? 12 : 46);
  const fullWidth = width - (startX - x) - 14;
  const bar = { x: startX, y: y + height / 2 + 9, height: 6, rx: 3 };
  const tone = look === "ending" ? " bad" : number === 1 ? " first" : "";
  const textLook = { kept: "small", ending: "bad small strong", stuck: "bad small" }[look];
  return [
    make(
      "text",
      { x: startX, y: y + height / 2 - 3, class: textLook },
      isNamed && make("tspan", { class: "strong" }, look === "ending" ? `${name}: ` : `${name} `),
      isNarrow && look === "kept" ? position : words,
    ),
    make("rect", { ...bar, width: fullWidth, class: "bar" }),
    make("rect", { ...bar, width: fullWidth * share, class: `bar left${tone}` }),
  ];
}
