import type { Channel, ChannelLimits, Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import { txidToBytes } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeScript } from "../chain/script.ts";
import { dustLimit } from "../opening/limits.ts";
import { describeResolutions, timeLockedBalance } from "./describe-contracts.ts";

/** The node from whose point of view a channel is described. */
export interface ChannelViewContext {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly network: NetworkParams;
  /** The current time in Unix milliseconds. */
  readonly nowMs: number;
}

const sats = (msat: bigint) => String(msat / 1000n);

/** Returns a channel's channel point as `TXID:INDEX`. */
export function getChannelPoint({ terms }: Channel): string {
  return `${terms.point.txid}:${terms.point.index}`;
}

/** Returns a channel's channel point as an RPC message. */
export function toChannelPointMessage({ terms }: Channel): lnd.ChannelPointInput {
  return { funding_txid_bytes: txidToBytes(terms.point.txid), output_index: terms.point.index };
}

/** Returns the short channel id aliases that a node has assigned to a channel. */
export function listScidAliases(channel: Channel, identity: string): readonly string[] {
  const alias = channel.aliases.get(identity);
  return alias === undefined ? [] : [alias];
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

/** Describes an open channel from one side. Mirrors: lnd rpcserver createRPCOpenChannel. */
export function describeChannel(
  channel: Channel,
  { ledger, identity, network, nowMs }: ChannelViewContext,
): lnd.ChannelInput {
  const { capacity, funder, pushed, isPrivate, memo, sides, confirmations } = channel.terms;
  const view = channel.viewOf(identity);
  const peer = channel.peerOf(identity);
  const seconds = Math.max(0, Math.floor((nowMs - channel.openedAt) / 1000));
  const [local, remote] = [channel.limitsOf(identity), channel.limitsOf(peer)];
  return {
    active: channel.isActiveFor(identity),
    remote_pubkey: peer,
    channel_point: getChannelPoint(channel),
    chan_id: channel.id,
    capacity: String(capacity),
    local_balance: sats(view.localMsat),
    remote_balance: sats(view.remoteMsat),
    commit_fee: String(view.commitFee),
    commit_weight: String(view.commitWeight),
    fee_per_kw: String(channel.feePerKw),
    unsettled_balance: String(
      channel.htlcs.reduce((sum, htlc) => sum + htlc.amountMsat / 1000n, 0n),
    ),
    total_satoshis_sent: sats(channel.sentMsat.get(identity) ?? 0n),
    total_satoshis_received: sats(channel.sentMsat.get(peer) ?? 0n),
    num_updates: channel.updates,
    pending_htlcs: describeHtlcs(channel, identity, ledger),
    csv_delay: local.delay,
    private: isPrivate,
    initiator: identity === funder,
    chan_status_flags: "ChanStatusDefault",
    local_chan_reserve_sat: String(local.reserve),
    remote_chan_reserve_sat: String(remote.reserve),
    commitment_type: channel.commitment,
    static_remote_key: channel.commitment === "STATIC_REMOTE_KEY",
    close_address: describeScript(sides?.get(identity)?.closeScript ?? "", network).address,
    zero_conf: confirmations === 0,
    zero_conf_confirmed_scid: zeroConfId(channel),
    lifetime: seconds,
    uptime: channel.isActiveFor(identity) ? seconds : 0,
    push_amount_sat: String(pushed),
    local_constraints: describeLimits(local),
    remote_constraints: describeLimits(remote),
    alias_scids: listScidAliases(channel, identity),
    peer_scid_alias: channel.aliases.get(peer) ?? 0,
    memo: identity === funder ? memo : "",
  };
}

function describeHtlcs(
  channel: Channel,
  identity: string,
  ledger: Ledger,
): readonly lnd.HTLCInput[] {
  /** The outgoing HTLC for each incoming one that the node has forwarded, by the incoming index. */
  const forwards = new Map<number, { readonly channelId: string; readonly index: number }>();
  const hasIncoming = channel.htlcs.some(({ from }) => from !== identity);
  for (const { id, htlcs } of hasIncoming ? ledger.channelsOf(identity) : []) {
    for (const { from, origin, index } of htlcs) {
      if (from === identity && origin?.channelId === channel.id)
        forwards.set(origin.index, { channelId: id, index });
    }
  }
  return channel.htlcs.map((htlc) => {
    const circuit = htlc.from === identity ? htlc.origin : forwards.get(htlc.index);
    return {
      incoming: htlc.from !== identity,
      amount: sats(htlc.amountMsat),
      hash_lock: Buffer.from(htlc.hash, "hex"),
      expiration_height: htlc.expiry,
      htlc_index: htlc.index,
      forwarding_channel: circuit?.channelId ?? 0,
      forwarding_htlc_index: circuit?.index ?? 0,
      locked_in: true,
    };
  });
}

/** Describes a closed channel from one side. Mirrors: lnd rpcserver createRPCClosedChannel. */
export function describeClosed(
  channel: Channel,
  { ledger, identity }: Pick<ChannelViewContext, "ledger" | "identity">,
): lnd.ChannelCloseSummaryInput {
  const { closing, terms } = channel;
  const initiator = (side: string | undefined) =>
    side === identity ? "INITIATOR_LOCAL" : "INITIATOR_REMOTE";
  const settledSat = channel.abandonedAt.has(identity)
    ? channel.balanceOf(identity) / 1000n
    : (closing?.payouts.get(identity) ?? 0n);
  return {
    channel_point: getChannelPoint(channel),
    chan_id: channel.id,
    chain_hash: ledger.chain.blockAt(0)?.hash ?? "",
    closing_tx_hash: closing?.txid ?? "00".repeat(32),
    remote_pubkey: channel.peerOf(identity),
    capacity: String(terms.capacity),
    zero_conf_confirmed_scid: zeroConfId(channel),
    close_height: getCloseHeight(channel, identity),
    settled_balance: String(settledSat),
    time_locked_balance: String(timeLockedBalance(channel, identity)),
    resolutions: describeResolutions(channel, identity),
    close_type: getCloseType(channel, identity),
    open_initiator: initiator(terms.funder),
    close_initiator:
      closing?.replaceable || (closing?.contestedBy === identity && closing.by !== identity)
        ? "INITIATOR_BOTH"
        : initiator(closing?.by ?? identity),
    alias_scids: listScidAliases(channel, identity),
  };
}

/** Returns the height at which a channel was closed or abandoned. */
export function getCloseHeight({ closing, abandonedAt }: Channel, identity: string): number {
  return abandonedAt.get(identity) ?? closing?.height ?? 0;
}

/** Returns how a channel was closed, as seen from one side. */
export function getCloseType({ closing, abandonedAt }: Channel, identity: string) {
  if (abandonedAt.has(identity)) return "ABANDONED";
  if (closing?.isForced !== true) return "COOPERATIVE_CLOSE";
  return closing.by === identity ? "LOCAL_FORCE_CLOSE" : "REMOTE_FORCE_CLOSE";
}
