import { formatSeconds } from "@leaderlab/clock";
import type { ClusterState, KeyState } from "@leaderlab/lnd-cluster/state";
import type { KeyView } from "../../src/scene/scene.ts";
import type { Box } from "../../src/view/cluster-layout.ts";
import { etcdStatus } from "../../src/view/etcd-status.ts";
import { isSilent, type NodeView } from "../../src/view/node-view.ts";
import { Label } from "../ui/label.tsx";
import { KeyBox, MissingKey } from "./key-box.tsx";

/** The state of the leases at the time being drawn. */
export interface LeaseView {
  /** The expiry times of leases that are no longer being renewed, by lease ID. */
  readonly leaseExpiries: ReadonlyMap<string, number>;
  /** Hides whatever would give away the answer to a question, such as the countdown. */
  readonly isGuessing: boolean;
  readonly atMs: number;
  readonly ttlMs: number;
}

/** An lnd node's election key, or the gap where it would be. */
export function ElectionKey(props: {
  node: NodeView;
  state: ClusterState;
  box: Box;
  leases: LeaseView;
}) {
  const { node, state, box, leases } = props;
  const { name: owner, queuePosition: position } = node;
  const key = state.queue[position - 1];
  if (key !== undefined)
    return (
      <KeyBox
        view={{ owner, position, ...viewLease(key, node, state, leases, box.width >= 180) }}
        box={box}
      />
    );
  if (node.hasLostKey) return <MissingKey box={box} title="Key deleted" caption="lease expired" />;
  const { x, y, width, height } = box;
  const tone = node.appearance === "keyless" ? "bad strong" : "quiet";
  return (
    <g>
      <rect {...box} rx={8} class="key none" />
      <Label x={x + width / 2} y={y + height / 2 + 5} at="middle" class={tone} text="No key" />
    </g>
  );
}

/** Whether a node has a key whose lease is being renewed on time. */
export function isRenewed(node: NodeView, state: ClusterState, leases: LeaseView): boolean {
  const key = state.queue[node.queuePosition - 1];
  return (
    key !== undefined &&
    !isSilent(node, state) &&
    !viewLease(key, node, state, leases, false).isExpiring
  );
}

/** The bar of a lease only shrinks while the lease is not being renewed. */
function viewLease(
  { lease }: KeyState,
  node: NodeView,
  state: ClusterState,
  { leaseExpiries, atMs, ttlMs, isGuessing }: LeaseView,
  hasRoom: boolean,
): Omit<KeyView, "owner" | "position"> {
  const healthy = { fraction: 0.9, isExpiring: false };
  if (isGuessing) return { ...healthy, caption: `${formatSeconds(ttlMs)} lease` };
  // Without a quorum, etcd neither renews nor expires leases.
  const hasQuorum =
    state.isEtcdRunning && (state.members.length === 0 || etcdStatus(state).hasMajority);
  if (!hasQuorum) {
    return { ...healthy, caption: "not renewed", isExpiring: true };
  }
  const leftMs = Math.max(0, (leaseExpiries.get(lease) ?? Number.POSITIVE_INFINITY) - atMs);
  // A healthy lease is renewed after a third of its TTL, or slightly later on a busy machine.
  const looksHealthy = isSilent(node, state) ? leftMs > ttlMs : leftMs >= (ttlMs * 2) / 3 - 1000;
  if (looksHealthy) return { ...healthy, caption: `${formatSeconds(ttlMs)} lease` };
  const caption = `${hasRoom ? "lease: " : ""}${Math.ceil(leftMs / 1000)} s left`;
  return { caption, fraction: leftMs / ttlMs, isExpiring: true };
}
