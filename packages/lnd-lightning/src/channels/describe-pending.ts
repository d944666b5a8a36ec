import type { Channel, Ledger } from "@leaderlab/ledger";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { getChannelPoint } from "./describe-channel.ts";

const fundingExpiryBlocks = 2016;

/** Describes the channels that are opening or closing. Mirrors: lnd rpcserver PendingChannels. */
export function describePending(
  ledger: Ledger,
  identity: string,
  includeRawTx: boolean,
): lnd.PendingChannelsResponseInput {
  const channels = ledger.channelsOf(identity);
  const { height } = ledger.chain.tip;
  // Once a force close has confirmed, the other side has nothing left to wait for.
  const waitingClose = channels.filter(
    ({ status, closing }) =>
      status === "closing" &&
      !(closing?.isForced && closing.by !== identity && closing.height !== undefined),
  );
  const forceClosing = channels.filter(
    ({ status, closing }) => status === "closed" && closing?.by === identity && !closing.isSwept,
  );
  const limboSat =
    sum(waitingClose.map((channel) => localBalance(channel, identity))) +
    sum(forceClosing.map((channel) => limboBalance(channel, identity)));
  return {
    total_limbo_balance: String(limboSat),
    pending_open_channels: channels
      .filter(({ status }) => status === "pending")
      .map((channel) => {
        const { commitFee, commitWeight } = channel.viewOf(identity);
        const { fundingHeight, terms } = channel;
        const confirmations = fundingHeight === undefined ? 0 : height - fundingHeight + 1;
        return {
          channel: describePendingChannel(channel, identity),
          commit_fee: String(commitFee),
          commit_weight: String(commitWeight),
          fee_per_kw: String(channel.feePerKw),
          funding_expiry_blocks: fundingExpiryBlocks - confirmations,
          confirmations_until_active: terms.confirmations - confirmations,
          confirmation_height: fundingHeight ?? 0,
        };
      }),
    waiting_close_channels: waitingClose.map((channel) => {
      const { closing } = channel;
      const confirmations = closing?.height === undefined ? 0 : height - closing.height + 1;
      return {
        channel: describePendingChannel(channel, identity),
        limbo_balance: String(localBalance(channel, identity)),
        closing_txid: closing?.txid ?? "",
        blocks_til_close_confirmed: channel.closeConfirmations - confirmations,
        closing_tx_hex: includeRawTx ? closingHex(ledger, channel) : "",
        close_height: closing?.height ?? 0,
        commitments: describeCommitments(channel, identity),
      };
    }),
    pending_force_closing_channels: forceClosing.map((channel) => {
      const { closing } = channel;
      const maturity = closing?.maturity ?? 0;
      return {
        channel: {
          ...describePendingChannel(channel, identity),
          local_chan_reserve_sat: 0,
          remote_chan_reserve_sat: 0,
          chan_status_flags: "",
        },
        closing_txid: closing?.txid ?? "",
        limbo_balance: String(limboBalance(channel, identity)),
        maturity_height: maturity,
        blocks_til_maturity: maturity - height,
        anchor: "LIMBO",
      };
    }),
  };
}

function closingHex({ chain }: Ledger, { closing }: Channel): string {
  return Buffer.from(chain.transaction(closing?.txid ?? "")?.raw ?? []).toString("hex");
}

function sum(amounts: readonly bigint[]): bigint {
  return amounts.reduce((total, amount) => total + amount, 0n);
}

function localBalance(channel: Channel, identity: string): bigint {
  return channel.viewOf(identity).localMsat / 1000n;
}

function describeCommitments(
  channel: Channel,
  identity: string,
): lnd.PendingChannelsResponse_CommitmentsInput {
  const fee = String(channel.commitmentFee);
  return {
    local_txid: commitmentTxid(channel, identity),
    remote_txid: commitmentTxid(channel, channel.peerOf(identity)),
    local_commit_fee_sat: fee,
    remote_commit_fee_sat: fee,
  };
}

/**
 * Returns the txid of one side's latest commitment. The txid is fake unless that side has published
 * the commitment.
 */
function commitmentTxid(channel: Channel, side: string): string {
  const { closing, updates } = channel;
  if (closing?.isForced && closing.by === side) return closing.txid;
  return sha256(Buffer.from(`${getChannelPoint(channel)} ${side} ${updates}`)).toString("hex");
}

/** Returns the funds that are still time-locked after a force close: the balance and the anchor. */
function limboBalance({ closing, anchor }: Channel, identity: string): bigint {
  return (closing?.payouts.get(identity) ?? 0n) + anchor;
}

function describePendingChannel(
  channel: Channel,
  identity: string,
): lnd.PendingChannelsResponse_PendingChannelInput {
  const { capacity, funder, isPrivate, memo } = channel.terms;
  const { localMsat, remoteMsat } = channel.viewOf(identity);
  const isClosing = channel.closing !== undefined;
  return {
    remote_node_pub: channel.peerOf(identity),
    channel_point: getChannelPoint(channel),
    capacity: String(capacity),
    local_balance: String(localMsat / 1000n),
    remote_balance: String(remoteMsat / 1000n),
    local_chan_reserve_sat: String(channel.limitsOf(identity).reserve),
    remote_chan_reserve_sat: String(channel.limitsOf(channel.peerOf(identity)).reserve),
    initiator: funder === identity ? "INITIATOR_LOCAL" : "INITIATOR_REMOTE",
    commitment_type: channel.commitment,
    chan_status_flags: isClosing ? statusFlags(channel, identity) : "",
    private: isPrivate,
    memo: funder === identity ? memo : "",
  };
}

/** Formats the status flags of a closing channel. Mirrors: lnd channeldb ChannelStatus. */
function statusFlags({ closing }: Channel, identity: string): string {
  const side = closing?.by === identity ? "Local" : "Remote";
  const kind =
    closing?.isForced === true ? "ChanStatusCommitBroadcasted" : "ChanStatusCoopBroadcasted";
  return `${kind}|ChanStatus${side}CloseInitiator`;
}
