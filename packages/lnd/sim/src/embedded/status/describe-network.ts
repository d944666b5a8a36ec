import { type Channel, pointText } from "@leaderlab/ledger";
import {
  allowsDirectPayments,
  type ChannelGraph,
  type LightningNetwork,
} from "@leaderlab/lnd-lightning";
import { inboundMsat, outboundMsat } from "../counterparty/explain-failure.ts";
import { escapeReport } from "./escape-report.ts";
import { listActivity } from "./list-activity.ts";
import type { NetworkChannel, NetworkNode, NetworkStatus } from "./network-status.ts";

/** A node of the lab, as far as the network cannot describe it. */
export type NamedNode = Pick<NetworkNode, "name" | "pubkey" | "isPeer" | "isOnline">;

/** Options of `describeNetwork`. */
export interface DescribeNetworkOptions {
  /** It needs an `activity` for the invoices, the payments and the wallets' balances. */
  readonly lightning: LightningNetwork;
  readonly nodes: readonly NamedNode[];
  /** The name of each public key, including those of removed peers. */
  readonly names: ReadonlyMap<string, string>;
  /** The public key of the node whose invoices and payments are listed. */
  readonly chosen: string;
  readonly nowUnixMs: number;
  /** Whether to leave out the missed events of what is too old to be listed. Default: false. */
  readonly omitsOldMisses?: boolean;
}

/** Describes a lab's network from memory, in a time that does not grow with its invoices. */
export function describeNetwork(options: DescribeNetworkOptions): NetworkStatus {
  const { graph, failures, deliveries, activity } = options.lightning;
  const { invoices, payments } = listActivity(options);
  const deposits = activity?.get(options.chosen)?.listDeposits?.() ?? [];
  const listed = new Set([
    ...[...invoices, ...payments].map(({ paymentHash }) => paymentHash),
    ...deposits.map(({ txid }) => txid),
  ]);
  const log = deliveries?.logs.get(options.chosen);
  const report = log?.report(options.omitsOldMisses ? listed : undefined);
  return {
    nodes: options.nodes.map((node) => describeNode(node, options)),
    channels: graph ? listChannels(graph, options) : [],
    invoices,
    payments,
    deposits,
    missedEvents: report ? escapeReport(report).missed : [],
    eventCounts: {
      sent: report?.sentCount ?? 0,
      pending: report?.pendingCount ?? 0,
      unresolved: report?.unresolvedCount ?? 0,
      spontaneous: report?.spontaneousCount ?? 0,
      deposits: report?.depositCount ?? 0,
      foreign: report?.foreignCount ?? 0,
      untracked: report?.untrackedCount ?? 0,
    },
    nextFailure: failures?.stuck.isArmed ? "IN_FLIGHT" : (failures?.next ?? null),
    allowsDirectPayments: allowsDirectPayments(options.lightning),
  };
}

const toSatoshis = (msat: bigint) => Number(msat / 1000n);

function describeNode(node: NamedNode, { lightning, names }: DescribeNetworkOptions): NetworkNode {
  const { graph, activity } = lightning;
  const { pubkey, isOnline } = node;
  if (graph === undefined || pubkey === null || !isOnline) {
    return { ...node, onChain: null, canSend: 0, canReceive: 0, peers: [] };
  }
  return {
    ...node,
    onChain: activity?.get(pubkey)?.getBalance?.() ?? null,
    canSend: toSatoshis(outboundMsat(graph, pubkey)),
    canReceive: toSatoshis(inboundMsat(graph, pubkey)),
    peers: graph.peers.of(pubkey).flatMap((peer) => names.get(peer) ?? []),
  };
}

function listChannels(graph: ChannelGraph, { nodes, names }: DescribeNetworkOptions) {
  // A removed peer never sweeps its funds, and neither does a node that has lost the channel.
  const isListed = (channel: Channel) =>
    nodes.some(({ pubkey }) => {
      if (pubkey === null || !channel.has(pubkey)) return false;
      const isFinished = channel.abandonedAt.has(pubkey) || channel.isResolvedFor(pubkey);
      const isNeverSwept = channel.status === "closed" && channel.lostBy.has(pubkey);
      return !isFinished && !isNeverSwept;
    });
  const getName = (pubkey: string) => names.get(pubkey) ?? pubkey.slice(0, 8);
  return graph.channels
    .filter(isListed)
    .map((channel) => describeChannel(channel, graph.chain.tip.height, getName));
}

function describeChannel(
  channel: Channel,
  height: number,
  getName: (pubkey: string) => string,
): NetworkChannel {
  const { terms, closing, status } = channel;
  const htlcs = [terms.funder, terms.fundee].flatMap((side) => {
    const offered = listHtlcsInFlight(channel).filter(({ from }) => from === side);
    const satoshis = toSatoshis(offered.reduce((sum, { amountMsat }) => sum + amountMsat, 0n));
    return offered.length === 0 ? [] : { from: getName(side), count: offered.length, satoshis };
  });
  const minedAt = closing ? closing.height : channel.fundingHeight;
  const confirmations = minedAt === undefined ? 0 : height - minedAt + 1;
  return {
    channelPoint: pointText(terms.point),
    id: channel.id === "0" ? null : channel.id,
    status: status === "closed" ? "closing" : status,
    from: getName(terms.funder),
    to: getName(terms.fundee),
    capacity: Number(terms.capacity),
    fromBalance: getShare(channel, terms.funder),
    toBalance: getShare(channel, terms.fundee),
    inFlight: htlcs.reduce((sum, { satoshis }) => sum + satoshis, 0),
    htlcs,
    isActive: status === "open" && channel.isActive,
    isPrivate: terms.isPrivate,
    isForceClosed: closing?.isForced === true,
    confirmations,
    blocksLeft: countBlocksLeft(channel, confirmations, height),
  };
}

/** Returns the satoshis that a side still has in a channel. They are gone once its wallet has them. */
function getShare(channel: Channel, side: string): number {
  const { closing } = channel;
  const isPaidOut = closing?.isForced
    ? channel.isResolvedFor(side) ||
      closing.contracts?.some(
        ({ owner, type, isRecovered }) => owner === side && type === "COMMIT" && isRecovered,
      )
    : closing?.height !== undefined;
  return isPaidOut ? 0 : toSatoshis(channel.balanceOf(side));
}

/** A force-closed channel keeps its HTLCs, also those that have been resolved on chain since. */
function listHtlcsInFlight({ htlcs, closing }: Channel): Channel["htlcs"] {
  // The contracts exist once the close has confirmed.
  if (!closing?.contracts?.length) return htlcs;
  const unresolved = closing.contracts
    .filter(({ type }) => type === "OUTGOING_HTLC")
    .filter(({ state }) => state === "contested" || state === "sweeping");
  return unresolved.flatMap(({ htlcPosition = -1 }) => htlcs[htlcPosition] ?? []);
}

function countBlocksLeft(channel: Channel, confirmations: number, height: number): number {
  if (channel.status === "open") return 0;
  if (channel.status === "pending") return Math.max(1, channel.terms.confirmations - confirmations);
  if (channel.status === "closing") return Math.max(1, channel.closeConfirmations - confirmations);
  const timeLocks = (channel.closing?.contracts ?? [])
    .filter(({ state, maturity }) => state !== "resolved" && maturity > height)
    .map(({ maturity }) => maturity - height);
  // Without a time lock to wait for, a sweep needs its confirmation.
  return timeLocks.length === 0 ? 1 : Math.min(...timeLocks);
}
