import { formatSeconds } from "@leaderlab/clock";
import type { ClusterState, KeyState } from "@leaderlab/cluster/state";
import { etcdStatus } from "../../src/view/etcd-status.ts";
import type { NodeView } from "../../src/view/node-view.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** The rectangle of a key in its node's row. */
export interface KeyBounds {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The state of the leases at the time being drawn. */
export interface LeaseView {
  /** The expiry times of leases that are no longer being renewed, by lease ID. */
  readonly leaseExpiries: ReadonlyMap<string, number>;
  readonly hidesCountdown?: boolean;
  readonly atMs: number;
  readonly ttlMs: number;
  readonly isNarrow: boolean;
}

/** Draws a node's election key, with its queue position and the time left on its lease. */
export function drawKey(
  node: NodeView,
  state: ClusterState,
  bounds: KeyBounds,
  leases: LeaseView,
): Element {
  const key = state.queue[node.queuePosition - 1];
  const { x, y, width, height } = bounds;
  const isFirst = node.queuePosition === 1;
  const middle = y + height / 2;
  const box = { x, y: y + 4, width, height: height - 8, rx: 8 };
  if (key === undefined) {
    const isKeyMissing = node.appearance === "keyless" || node.appearance === "stranded";
    const text = { x: x + width / 2, y: middle + 5, "text-anchor": "middle" };
    const showsNodeName = node.member !== undefined && node.hasLostKey && !leases.isNarrow;
    return make(
      "g",
      {},
      make("rect", { ...box, class: "key none" }),
      make(
        "text",
        {
          ...text,
          y: middle + (showsNodeName ? -4 : 5),
          class: isKeyMissing ? "bad strong" : "quiet",
        },
        "no key",
      ),
      showsNodeName &&
        make(
          "text",
          { ...text, y: middle + 17, class: "quiet small" },
          `${node.name}'s lease ended`,
        ),
    );
  }
  const numberAttributes = { x: x + 24, y: middle + 5, "text-anchor": "middle" };
  const lease = viewLease(key, state, leases);
  const label = `Key ${node.queuePosition} of ${state.queue.length}, ${node.name}, ${lease.caption}`;
  return make(
    "g",
    { "data-place": node.queuePosition, role: "img", "aria-label": label },
    make("rect", { ...box, class: isFirst ? "key first" : "key" }),
    !leases.isNarrow &&
      make("circle", { cx: x + 24, cy: middle, r: 13, class: isFirst ? "place first" : "place" }),
    !leases.isNarrow &&
      make(
        "text",
        { ...numberAttributes, class: isFirst ? "on strong" : "strong" },
        String(node.queuePosition),
      ),
    ...drawLease(lease, node, bounds, leases.isNarrow),
  );
}

/** The remaining time of a lease, as displayed. */
interface LeaseStatus {
  readonly caption: string;
  /** The remaining fraction of the TTL, from 0 to 1. */
  readonly fraction: number;
  readonly appearance: "kept" | "ending" | "stuck";
}

function viewLease(
  { lease }: KeyState,
  state: ClusterState,
  { leaseExpiries, atMs, ttlMs, hidesCountdown }: LeaseView,
): LeaseStatus {
  if (hidesCountdown)
    return { caption: `${formatSeconds(ttlMs)} lease`, fraction: 0.9, appearance: "kept" };
  const endMs = leaseExpiries.get(lease);
  const leftMs = endMs === undefined ? ttlMs : Math.max(0, endMs - atMs);
  // Without a quorum, etcd neither renews nor expires leases.
  if (state.members.length > 0 && !etcdStatus(state).hasMajority) {
    return { caption: "not renewed", fraction: 0.9, appearance: "stuck" };
  }
  // A healthy lease is renewed after a third of its TTL, or slightly later on a busy machine.
  if (endMs !== undefined && leftMs < (ttlMs * 2) / 3 - 1000) {
    const left = `${Math.ceil(leftMs / 1000)} s`;
    // With members, the caption follows the node's name, where "ends in" would seem to refer to the
    // node and not its lease.
    const caption = state.members.length > 0 ? `${left} left` : `ends in ${left}`;
    return { caption, fraction: leftMs / ttlMs, appearance: "ending" };
  }
  return { caption: "kept alive", fraction: 0.9, appearance: "kept" };
}

/** Draws a bar that only shrinks while the lease is not being renewed. */
function drawLease(
  { caption, fraction, appearance }: LeaseStatus,
  { name, queuePosition, member }: NodeView,
  { x, y, width, height }: KeyBounds,
  isNarrow: boolean,
): readonly PageChild[] {
  // Name the node if members are drawn between it and its key.
  const showsNodeName = member !== undefined && !isNarrow;
  const position = queuePosition === 1 ? "1 leads" : `${queuePosition} waits`;
  const startX = x + (isNarrow ? 12 : 46);
  const fullWidth = width - (startX - x) - 14;
  const bar = { x: startX, y: y + height / 2 + 9, height: 6, rx: 3 };
  const tone = appearance === "ending" ? " bad" : queuePosition === 1 ? " first" : "";
  const textClass = { kept: "small", ending: "bad small strong", stuck: "bad small" }[appearance];
  return [
    make(
      "text",
      { x: startX, y: y + height / 2 - 3, class: textClass },
      showsNodeName &&
        make("tspan", { class: "strong" }, appearance === "ending" ? `${name}: ` : `${name} `),
      isNarrow && appearance === "kept" ? position : caption,
    ),
    make("rect", { ...bar, width: fullWidth, class: "bar" }),
    make("rect", { ...bar, width: fullWidth * fraction, class: `bar left${tone}` }),
  ];
}
