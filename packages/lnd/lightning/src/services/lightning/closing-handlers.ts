import type { Channel, Transaction } from "@leaderlab/ledger";
import { hasChange, LndError, until, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  findChannel,
  formatChannelPoint,
  pendingUpdate,
  requireChannel,
  txidToBytes,
} from "../../chain/channel-point.ts";
import type { NetworkParams } from "../../chain/network-params.ts";
import { addressToScript } from "../../chain/script.ts";
import { getChannelPoint } from "../../channels/describe-channel.ts";
import { closeWhenDrained, negotiateClose } from "../../node/close-when-drained.ts";
import { type OnChainServices, requireLedger } from "../../node/on-chain.ts";
import { waitForPeer } from "../../node/wait-for-peer.ts";
import { oneSatPerVbyte, readFeeRate, rejectSatPerByte } from "../../onchain/read-spending.ts";
import { bothSupport } from "../../opening/channel-type.ts";
import { isValidUpfrontScript } from "../../opening/upfront-script.ts";
import { type HandlerDeps, type LightningHandlers, requireStarted } from "../handler-deps.ts";

/** Returns the handlers that close and abandon channels. */
export function closingHandlers(deps: HandlerDeps): LightningHandlers {
  return {
    async *CloseChannel(request, call) {
      const { ledger, identity, streams } = requireStarted(deps);
      const { channel_point, force, no_wait, sat_per_vbyte, target_conf } = request;
      if (channel_point === null) throw new LndError("noChannelPoint");
      rejectSatPerByte(request);
      if (force && [sat_per_vbyte, target_conf].some(Number)) throw new LndError("forceCloseFee");
      const channel = requireChannel(ledger, identity, formatChannelPoint(channel_point));
      const services = requireLedger(deps.getServices(), "CloseChannel");
      if (!force && channel.isActive) await waitForPeer(channel.peerOf(identity), services);
      const num_pending_htlcs = channel.htlcs.length;
      const balances = readBalances(channel);
      const closing = force
        ? forceClose(services, channel)
        : cooperativeClose(services, channel, request);
      if (no_wait) yield { close_instant: { num_pending_htlcs } };
      const transaction = await closing;
      // An older lnd forgets the request with the connection, so its stream stays open and silent.
      if (transaction === undefined)
        return void (await until(streams.blocks, () => false, call.signal));
      const replaceable = force ? undefined : channel.closing?.replaceable;
      yield {
        close_pending: {
          ...pendingUpdate({ txid: transaction.txid, index: 0 }),
          fee_per_vbyte: String(replaceable?.satPerVbyte ?? 0n),
          local_close_tx: replaceable?.payer === identity,
        },
      };
      const isDone = () =>
        force
          ? ledger?.chain.transaction(transaction.txid)?.height !== undefined
          : channel.status === "closed";
      if (await until(streams.blocks, isDone, call.signal)) {
        yield { chan_close: describeClose(channel, services, balances) };
      }
    },
    AbandonChannel({
      channel_point,
      pending_funding_shim_only,
      i_know_what_i_am_doing: userConfirmed,
    }) {
      const { ledger, identity } = deps.getServices();
      if (!userConfirmed && !pending_funding_shim_only) throw new LndError("abandonUnconfirmed");
      if (channel_point === null) throw new LndError("hashLength", 0);
      const point = formatChannelPoint(channel_point);
      const channel = findChannel(ledger, identity, point);
      if (channel !== undefined) {
        // lnd treats a channel as externally funded only if it has a thaw height. A channel funded
        // by PSBT has none.
        if (!userConfirmed) throw new LndError("notShimFunded", point);
        ledger?.abandonChannel(channel, identity);
      } else if (!ledger?.channelAt(point)?.has(identity)) throw new LndError("noCloseSummary");
      return { status: `channel ${point} abandoned` };
    },
  };
}

function forceClose(services: OnChainServices, channel: Channel): Transaction {
  const { ledger, identity, release } = services;
  const { closing } = channel;
  const hasForced =
    closing?.isForced && (closing.by === identity || closing.peerView === undefined);
  if (hasForced || closing?.contestedBy === identity) throw new LndError("alreadyForceClosed");
  const commitment = ledger.closeChannel({
    channel,
    by: identity,
    isForced: true,
    satPerVbyte: 1n,
  });
  // The channel stays marked as force closed, although the mempool keeps the earlier transaction.
  if (closing && closing.height === undefined && !hasChange(release, "contestedForceClose"))
    throw new LndError("insufficientFee");
  return commitment;
}

/**
 * Starts a cooperative close, which waits for pending HTLCs even if the client disconnects. Throws
 * an `LndError` synchronously for an invalid request.
 */
function cooperativeClose(
  services: OnChainServices,
  channel: Channel,
  request: lnd.CloseChannelRequest,
): Transaction | undefined | Promise<Transaction | undefined> {
  const { ledger, identity, network } = services;
  const peer = channel.peerOf(identity);
  const isReplaceable =
    bothSupport(ledger, [identity, peer], "rbfClose") ||
    bothSupport(ledger, [identity, peer], "stagingRbfClose");
  const isBump = channel.closing?.replaceable !== undefined;
  if (!services.connections?.has(peer) || (!channel.isActive && !isBump))
    throw new LndError("peerOfflineClose");
  const rate = readFeeRate(request, ledger);
  const { htlcs } = channel;
  if (htlcs.length > 0 && !request.no_wait) throw new LndError("closeWithHtlcs", htlcs.length);
  const deliveryScript = readDeliveryScript(request.delivery_address, network);
  const max = BigInt(request.max_fee_per_vbyte) * oneSatPerVbyte;
  if (max !== 0n && max < rate) throw new LndError("maxCloseFee", max, rate);
  const upfrontScript = channel.terms.sides?.get(identity)?.closeScript;
  if (upfrontScript && deliveryScript && upfrontScript !== deliveryScript)
    throw new LndError("closeAddressMismatch", getChannelPoint(channel));
  if (channel.isDraining && htlcs.length > 0) throw new LndError("alreadyClosing");
  const isChecked = !isBump && !(isReplaceable && ledger.nodeOf(peer)?.acceptsAnyRbfScript);
  if (isChecked && !isValidUpfrontScript(deliveryScript)) return stallClose(services, channel);
  const order = {
    by: identity,
    satPerVbyte: rate / oneSatPerVbyte,
    satPerKw: rate,
    maxSatPerKw: max,
    isReplaceable,
    paysByWeight: !hasChange(services.release, "closeFeeRounding"),
    deliverTo: deliveryScript,
  };
  if (htlcs.length === 0) return negotiateClose(channel, order, services);
  channel.edit().isDraining = true;
  channel.edit().deferredClose = order;
  const closed = closeWhenDrained(channel, services);
  closed.catch(() => {});
  return closed;
}

/**
 * Asks for a close to an address that is not segwit. The peer hangs up, and does so again after
 * each reconnect. Throws an `LndError`, or before 0.21.5 rejects once the channel is force closed,
 * or the node stops.
 */
function stallClose(services: OnChainServices, channel: Channel) {
  services.ledger.stallClose(channel, services.identity);
  const closed = closeWhenDrained(channel, services);
  closed.catch(() => {});
  if (hasChange(services.release, "abandonedClose")) throw new LndError("peerExiting");
  return closed;
}

/** Returns each side's balance in satoshis, with the anchors counted as the funder's. */
function readBalances(channel: Channel): ReadonlyMap<string, bigint> {
  const { funder, fundee } = channel.terms;
  return new Map([
    [funder, channel.balanceOf(funder) / 1000n + 2n * channel.anchor],
    [fundee, channel.balanceOf(fundee) / 1000n],
  ]);
}

function readDeliveryScript(address: string, network: NetworkParams): string | undefined {
  if (address === "") return undefined;
  const script = wrapError("invalidDeliveryAddress", () => addressToScript(address, network));
  if (script === undefined) throw new LndError("deliveryAddressNotFor", network.name);
  return script;
}

/**
 * Describes a completed close. Only a cooperative close reports both outputs, and as in lnd their
 * amounts are the balances when the close began, not what the transaction pays.
 */
function describeClose(
  channel: Channel,
  { identity, release }: OnChainServices,
  balances: ReadonlyMap<string, bigint>,
): lnd.ChannelCloseUpdateInput {
  const describeOutput = (side: string): lnd.CloseOutputInput | undefined => {
    const script = channel.closing?.deliveryScripts?.get(side);
    if (script === undefined) return undefined;
    if (channel.closing?.replaceable && !hasChange(release, "rbfCloseOutputs")) return undefined;
    return {
      amount_sat: String(balances.get(side)),
      pk_script: Buffer.from(script, "hex"),
      is_local: side === identity,
    };
  };
  return {
    closing_txid: txidToBytes(channel.closing?.txid ?? ""),
    success: true,
    local_close_output: describeOutput(identity),
    remote_close_output: describeOutput(channel.peerOf(identity)),
  };
}
