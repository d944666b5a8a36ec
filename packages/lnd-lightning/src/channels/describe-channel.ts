import type { Channel, ChannelLimits, Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import { readTxid } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeScript } from "../chain/script.ts";
import { commitFeePerKw, dustLimit } from "../opening/limits.ts";

/** A node's place in the ledger. */
export interface ChannelViewParts {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly network: NetworkParams;
  /** Unix milliseconds. */
  readonly nowMs: number;
}

const sats = (msat: bigint) => String(msat / 1000n);

/** The text of a channel's point: `TXID:INDEX`. */
export function pointOf({ terms }: Channel): string {
  return `${terms.point.txid}:${terms.point.index}`;
}

/** A channel's point as bytes. */
export function pointBytes({ terms }: Channel): lnd.ChannelPointInput {
  return { funding_txid_bytes: readTxid(terms.point.txid), output_index: terms.point.index };
}

/** The number that a node gives to a channel beside its real one. */
export function aliasOf(channel: Channel, identity: string): string {
  return channel.aliases.get(identity) ?? "0";
}

function describeLimits(limits: ChannelLimits): lnd.ChannelConstraintsInput {
  return {
    csv_delay: limits.delay,
    chan_reserve_sat: String(limits.reserve),
    dust_limit_sat: String(dustLimit),
    max_pending_amt_msat: String(limits.maxInFlightMsat),
    min_htlc_msat: String(limits.minHtlcMsat),
    max_accepted_htlcs: limits.maxHtlcs,
  };
}

function zeroConfId({ terms, confirmedId }: Channel): string {
  return terms.confirmations === 0 ? confirmedId : "0";
}

/** An open channel, from one side. Mirrors: lnd rpcserver createRPCOpenChannel. */
export function describeChannel(
  channel: Channel,
  { identity, network, nowMs }: ChannelViewParts,
): lnd.ChannelInput {
  const { capacity, funder, pushed, isPrivate, memo, sides, confirmations } = channel.terms;
  const view = channel.viewOf(identity);
  const peer = channel.peerOf(identity);
  const seconds = Math.max(0, Math.floor((nowMs - channel.openedAt) / 1000));
  const [own, theirs] = [channel.limitsOf(identity), channel.limitsOf(peer)];
  return {
    active: channel.isActive,
    remote_pubkey: peer,
    channel_point: pointOf(channel),
    chan_id: channel.id,
    capacity: String(capacity),
    local_balance: sats(view.localMsat),
    remote_balance: sats(view.remoteMsat),
    commit_fee: String(view.commitFee),
    commit_weight: String(view.commitWeight),
    fee_per_kw: String(commitFeePerKw),
    unsettled_balance: sats(view.unsettledMsat),
    total_satoshis_sent: sats(channel.sentMsat.get(identity) ?? 0n),
    total_satoshis_received: sats(channel.sentMsat.get(peer) ?? 0n),
    num_updates: channel.updates,
    pending_htlcs: channel.htlcs.map((htlc) => ({
      incoming: htlc.from !== identity,
      amount: sats(htlc.amountMsat),
      hash_lock: Buffer.from(htlc.hash, "hex"),
      expiration_height: htlc.expiry,
      htlc_index: htlc.index,
      forwarding_channel: htlc.from === identity ? (htlc.origin?.channelId ?? 0) : 0,
      forwarding_htlc_index: htlc.from === identity ? (htlc.origin?.index ?? 0) : 0,
      locked_in: htlc.from === identity,
    })),
    csv_delay: own.delay,
    private: isPrivate,
    initiator: identity === funder,
    chan_status_flags: "ChanStatusDefault",
    local_chan_reserve_sat: String(own.reserve),
    remote_chan_reserve_sat: String(theirs.reserve),
    commitment_type: channel.commitment,
    static_remote_key: channel.commitment === "STATIC_REMOTE_KEY",
    close_address: describeScript(sides?.get(identity)?.closeScript ?? "", network).address,
    zero_conf: confirmations === 0,
    zero_conf_confirmed_scid: zeroConfId(channel),
    lifetime: seconds,
    uptime: channel.isActive ? seconds : 0,
    push_amount_sat: String(pushed),
    local_constraints: describeLimits(own),
    remote_constraints: describeLimits(theirs),
    alias_scids: [aliasOf(channel, identity)],
    peer_scid_alias: aliasOf(channel, peer),
    memo: identity === funder ? memo : "",
  };
}

/** A closed channel, from one side. Mirrors: lnd rpcserver createRPCClosedChannel. */
export function describeClosed(
  channel: Channel,
  { ledger, identity }: Pick<ChannelViewParts, "ledger" | "identity">,
): lnd.ChannelCloseSummaryInput {
  const { closing, terms } = channel;
  const by = (side: string | undefined) =>
    side === identity ? "INITIATOR_LOCAL" : "INITIATOR_REMOTE";
  const settled = closing?.payouts.get(identity) ?? 0n;
  const isOwnForce = closing?.isForced === true && closing.by === identity;
  return {
    channel_point: pointOf(channel),
    chan_id: channel.id,
    chain_hash: ledger.chain.blockAt(0)?.hash ?? "",
    closing_tx_hash: closing?.txid ?? "00".repeat(32),
    remote_pubkey: channel.peerOf(identity),
    capacity: String(terms.capacity),
    zero_conf_confirmed_scid: zeroConfId(channel),
    close_height: channel.abandonedAt.get(identity) ?? closing?.height ?? 0,
    settled_balance: String(settled),
    time_locked_balance: isOwnForce ? String(settled) : 0,
    close_type: closeTypeOf(channel, identity),
    open_initiator: by(terms.funder),
    close_initiator: by(closing?.by ?? identity),
    alias_scids: [aliasOf(channel, identity)],
  };
}

/** How a channel has ended, from one side. */
export function closeTypeOf({ closing, abandonedAt }: Channel, identity: string) {
  if (abandonedAt.has(identity)) return "ABANDONED";
  if (closing?.isForced !== true) return "COOPERATIVE_CLOSE";
  return closing.by === identity ? "LOCAL_FORCE_CLOSE" : "REMOTE_FORCE_CLOSE";
}
