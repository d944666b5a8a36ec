import { finalCltvRejectDelta } from "@leaderlab/lnd-node";
import { resolvesHold } from "../point-names.ts";
import { type FaultContext, waitFor } from "./fault-context.ts";
import { type FaultKind, onlyAt } from "./fault-kind.ts";

/** How long the blocks wait for the app to see the payment held. */
const noticeTimeoutMs = 3000;
/** How much longer they wait for its SettleInvoice, because a lapse costs most at the last moment. */
const resolveTimeoutMs = 1000;
/** How long a node may take to cancel an HTLC after the block that makes it due. */
const cancelTimeoutMs = 3000;

/**
 * Mines blocks until lnd cancels a held payment, which it does shortly before the HTLC expires. The
 * app's SettleInvoice and CancelInvoice wait until then.
 */
export const lapse: FaultKind<"lapse"> = {
  name: "lapse",
  sparesCalls: true,
  restriction: onlyAt("held"),
  findProblem: ({ hasChannels }) =>
    hasChannels ? undefined : "A payment lapses only in a channel. Open one first.",
  async run(context) {
    const { injection } = context;
    const hasTried = () =>
      [...injection.interrupted, ...injection.later].some(({ method }) => resolvesHold(method));
    injection.onRequest = ({ trace }) =>
      resolvesHold(trace.method) ? injection.serving : undefined;
    try {
      if (await waitFor(context, noticeTimeoutMs, () => injection.hasSeenHeld || hasTried()))
        await waitFor(context, resolveTimeoutMs, hasTried);
      injection.caveat = await mineUntilCanceled(context);
      injection.isConfirmed = injection.caveat === undefined;
    } finally {
      injection.onRequest = undefined;
    }
  },
  describe: ({ isConfirmed, caveat }) =>
    isConfirmed
      ? "Blocks passed while an invoice held a payment, so lnd canceled the invoice and refunded the payer."
      : `${caveat}.`,
  usualFix: {
    text: "lnd cancels a held payment shortly before its HTLC expires. Credit the payee only once the invoice is SETTLED.",
    isSupported: () => true,
  },
};

/** Mines as few blocks as it can. Resolves with the reason if the payment has not lapsed. */
async function mineUntilCanceled(context: FaultContext): Promise<string | undefined> {
  const { injection, network, real } = context;
  const { heldHash, leader } = injection;
  const findState = () => listInvoices(context).find(({ hash }) => hash === heldHash)?.state;
  const isHeld = () => findState() === "ACCEPTED";
  const listOwn = () => listHtlcs(context).filter((htlc) => htlc.isOwn && htlc.hash === heldHash);
  await real?.drain();
  if (network === undefined || !isHeld() || listOwn().length === 0)
    return "The hold ended before it could lapse";
  const dueHeight = Math.min(...listOwn().map(({ expiry }) => expiry)) - leader.holdExpiryDelta;
  const countSafeBlocks = () => findSafeHeight(context) - network.height;
  while (network.height < dueHeight && isHeld()) {
    // A peer cancels the payments that it holds as lnd does, which makes room for more blocks.
    if (!(await waitFor(context, cancelTimeoutMs, () => countSafeBlocks() > 0)))
      return "The hold did not lapse, because more blocks could have force closed a channel";
    await network.mineInTurns(Math.min(countSafeBlocks(), dueHeight - network.height));
    await real?.drain();
  }
  await waitFor(context, cancelTimeoutMs, () => !isHeld());
  await real?.drain();
  // lnd may have deleted the invoice as it canceled it.
  return (findState() ?? "CANCELED") === "CANCELED" ? undefined : "The hold did not lapse";
}

/** Returns the greatest height at which no node takes a pending HTLC on chain. */
function findSafeHeight(context: FaultContext): number {
  const { nodes, peers } = context.lifecycle.cluster;
  const releases = [...nodes, ...peers.nodes].map(({ lndRelease }) => lndRelease);
  // A node that knows the preimage goes on chain three blocks after it would reject the HTLC.
  const broadcastDelta = Math.max(...releases.map(finalCltvRejectDelta)) - 3;
  const held = listInvoices(context).flatMap(({ state, hash }) =>
    state === "ACCEPTED" ? hash : [],
  );
  return listHtlcs(context).reduce((height, { expiry, hash, isOwn }) => {
    const closeHeight = isOwn && held.includes(hash) ? expiry : expiry - broadcastDelta;
    return Math.min(height, closeHeight - 1);
  }, Number.POSITIVE_INFINITY);
}

function listInvoices({ lifecycle, identity }: FaultContext) {
  return lifecycle.cluster.lightning.activity?.get(identity)?.invoices.list() ?? [];
}

/** Lists the HTLCs of all open channels. `isOwn` marks those that are offered to your node. */
function listHtlcs({ lifecycle, identity }: FaultContext) {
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
