import type { Channel, Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import { getChannelPoint } from "./describe-channel.ts";
import { describeContracts, limboBalance } from "./describe-contracts.ts";

const fundingExpiryBlocks = 2016;

/** Describes the channels that are opening or closing. Mirrors: lnd rpcserver PendingChannels. */
export function describePending(
  ledger: Ledger,
  identity: string,
  includeRawTx: boolean,
  channels: readonly Channel[],
): lnd.PendingChannelsResponseInput {
  const { height } = ledger.chain.tip;
  const waitingClose = channels.filter((channel) => channel.statusFor(identity) === "closing");
  const forceClosing = channels.filter(
    (channel) => channel.status === "closed" && !channel.isResolvedFor(identity),
  );
  const limboSat =
    sum(waitingClose.map((channel) => localBalance(channel, identity))) +
    sum(forceClosing.map((channel) => limboBalance(channel, identity)));
  return {
    total_limbo_balance: String(limboSat),
    pending_open_channels: channels
      .filter((channel) => channel.statusFor(identity) === "pending")
      .map((channel) => {
        const { commitWeight } = channel.viewOf(identity);
        const { fundingHeight, terms } = channel;
        const confirmations = fundingHeight === undefined ? 0 : height - fundingHeight + 1;
        return {
          channel: describePendingChannel(channel, identity),
          commit_fee: String(channel.commitmentFee),
          commit_weight: String(commitWeight),
          fee_per_kw: String(channel.feePerKw),
          funding_expiry_blocks: fundingExpiryBlocks - confirmations,
          confirmations_until_active: terms.confirmations - confirmations,
          confirmation_height: fundingHeight ?? 0,
        };
      }),
    waiting_close_channels: waitingClose.map((channel) =>
      describeWaitingClose(channel, identity, ledger, includeRawTx),
    ),
    pending_force_closing_channels: forceClosing.map((channel) => ({
      channel: {
        ...describePendingChannel(channel, identity),
        local_balance: String(channel.closing?.payouts.get(identity) ?? 0n),
        local_chan_reserve_sat: 0,
        remote_chan_reserve_sat: 0,
      },
      closing_txid: channel.closing?.txid ?? "",
      ...describeContracts(channel, identity, height),
    })),
  };
}

function describeWaitingClose(
  channel: Channel,
  identity: string,
  { chain }: Ledger,
  includeRawTx: boolean,
): lnd.PendingChannelsResponse_WaitingCloseChannelInput {
  const { txid = "", height, contestedBy } = channel.closing ?? {};
  const commitments = (channel.closing ?? channel.interruptedClose)?.commitments;
  const confirmations = height === undefined ? 0 : chain.tip.height - height + 1;
  const localTxid = commitments?.get(identity) ?? "";
  const closingTxid = contestedBy === identity ? localTxid : txid;
  const raw = includeRawTx ? chain.transaction(closingTxid)?.raw : undefined;
  const fee = String(channel.commitmentFee);
  return {
    channel: {
      ...describePendingChannel(channel, identity),
      chan_status_flags: statusFlags(channel, identity),
      // lnd stores one package for each revocation that it receives.
      num_forwarding_packages: channel.updates,
    },
    limbo_balance: String(localBalance(channel, identity)),
    closing_txid: closingTxid,
    blocks_til_close_confirmed: channel.closeConfirmations - confirmations,
    closing_tx_hex: Buffer.from(raw ?? []).toString("hex"),
    close_height: height ?? 0,
    commitments: {
      local_txid: localTxid,
      remote_txid: commitments?.get(channel.peerOf(identity)) ?? "",
      local_commit_fee_sat: fee,
      remote_commit_fee_sat: fee,
    },
  };
}

function sum(amounts: readonly bigint[]): bigint {
  return amounts.reduce((total, amount) => total + amount, 0n);
}

function localBalance(channel: Channel, identity: string): bigint {
  return channel.viewOf(identity).localMsat / 1000n;
}

function describePendingChannel(
  channel: Channel,
  identity: string,
): lnd.PendingChannelsResponse_PendingChannelInput {
  const { capacity, funder, isPrivate, memo } = channel.terms;
  const { localMsat, remoteMsat } = channel.viewOf(identity);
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
    private: isPrivate,
    memo: funder === identity ? memo : "",
  };
}

/** Formats the status flags of a closing channel. Mirrors: lnd channeldb ChannelStatus. */
function statusFlags({ closing, interruptedClose }: Channel, identity: string): string {
  const hasForced =
    closing?.contestedBy === identity || (closing?.isForced && closing.by === identity);
  if (hasForced)
    return "ChanStatusBorked|ChanStatusCommitBroadcasted|ChanStatusLocalCloseInitiator";
  // Only a node that has lost its state knows of its peer's force close this early.
  if (closing?.isForced && !interruptedClose) return "ChanStatusLocalDataLoss";
  const initiator = (interruptedClose ?? closing)?.by === identity ? "Local" : "Remote";
  // With rbf-coop-close, each side makes an offer of its own.
  const initiators = closing?.replaceable ? ["Local", "Remote"] : [initiator];
  return [
    "ChanStatusCoopBroadcasted",
    ...initiators.map((side) => `ChanStatus${side}CloseInitiator`),
  ].join("|");
}
