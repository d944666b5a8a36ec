import type { ClusterNode } from "@leaderlab/cluster-core";
import { finalCltvRejectDelta } from "@leaderlab/lnd-node";
import type { FaultContext } from "./faults/fault-context.ts";

/** How long a node may take to cancel an HTLC after the block that makes it due. */
const cancelTimeoutMs = 3000;

/** The dependencies of `mineUntilCanceled`. */
interface LapseDeps extends Pick<FaultContext, "lifecycle" | "identity" | "real" | "network"> {
  readonly leader: Pick<ClusterNode, "holdExpiryDelta">;
  /** Resolves with whether `isDone` has returned true within that much real time. */
  waitFor(timeoutMs: number, isDone: () => boolean): Promise<boolean>;
}

/** Mines as few blocks as it takes for lnd to cancel a held payment. Resolves with the reason if the payment has not lapsed. */
export async function mineUntilCanceled(
  heldHash: string | undefined,
  deps: LapseDeps,
): Promise<string | undefined> {
  const { leader, network, real, waitFor } = deps;
  const findState = () => listInvoices(deps).find(({ hash }) => hash === heldHash)?.state;
  const isHeld = () => findState() === "ACCEPTED";
  const listOwn = () => listHtlcs(deps).filter((htlc) => htlc.isOwn && htlc.hash === heldHash);
  await real?.drain();
  if (network === undefined || !isHeld() || listOwn().length === 0)
    return "The hold ended before it could lapse";
  const dueHeight = Math.min(...listOwn().map(({ expiry }) => expiry)) - leader.holdExpiryDelta;
  const countSafeBlocks = () => findSafeHeight(deps) - network.height;
  while (network.height < dueHeight && isHeld()) {
    // A peer cancels the payments that it holds as lnd does, which makes room for more blocks.
    if (!(await waitFor(cancelTimeoutMs, () => countSafeBlocks() > 0)))
      return "The hold did not lapse, because more blocks could have force closed a channel";
    await network.mineInTurns(Math.min(countSafeBlocks(), dueHeight - network.height));
    await real?.drain();
  }
  await waitFor(cancelTimeoutMs, () => !isHeld());
  await real?.drain();
  // lnd may have deleted the invoice as it canceled it.
  return (findState() ?? "CANCELED") === "CANCELED" ? undefined : "The hold did not lapse";
}

/** Returns the greatest height at which no node takes a pending HTLC on chain. */
function findSafeHeight(deps: LapseDeps): number {
  const { nodes, peers } = deps.lifecycle.cluster;
  const releases = [...nodes, ...peers.nodes].map(({ lndRelease }) => lndRelease);
  // A node that knows the preimage goes on chain three blocks after it would reject the HTLC.
  const broadcastDelta = Math.max(...releases.map(finalCltvRejectDelta)) - 3;
  const held = listInvoices(deps).flatMap(({ state, hash }) => (state === "ACCEPTED" ? hash : []));
  return listHtlcs(deps).reduce((height, { expiry, hash, isOwn }) => {
    const closeHeight = isOwn && held.includes(hash) ? expiry : expiry - broadcastDelta;
    return Math.min(height, closeHeight - 1);
  }, Number.POSITIVE_INFINITY);
}

function listInvoices({ lifecycle, identity }: LapseDeps) {
  return lifecycle.cluster.lightning.activity?.get(identity)?.invoices.list() ?? [];
}

/** Lists the HTLCs of all open channels. `isOwn` marks those that are offered to your node. */
function listHtlcs({ lifecycle, identity }: LapseDeps) {
  const channels = lifecycle.cluster.lightning.graph?.channels ?? [];
  return channels
    .filter(({ status }) => status === "open")
    .flatMap((channel) =>
      channel.htlcs.map((htlc) => ({
        ...htlc,
        isOwn: channel.has(identity) && htlc.from !== identity,
      })),
    );
}
