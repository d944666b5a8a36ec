import type { Channel, Transaction } from "@leaderlab/ledger";
import { LndError, until, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  findChannel,
  ownChannel,
  pendingUpdate,
  pointTextOf,
  readTxid,
} from "../../chain/channel-point.ts";
import { type OnChain, onChain } from "../../node/on-chain.ts";
import { oneSatPerVbyte, readFeeRate, readOptionalScript } from "../../onchain/read-spending.ts";
import { type LightningHandlers, type LightningParts, started } from "./lightning-parts.ts";

/** Calls that end channels. */
export function closingHandlers(parts: LightningParts): LightningHandlers {
  return {
    async *CloseChannel(request, call) {
      const { ledger, identity, streams } = started(parts);
      const { channel_point, force, no_wait, sat_per_byte, sat_per_vbyte, target_conf } = request;
      if (channel_point === null) throw new LndError("noChannelPoint");
      if (force && [sat_per_byte, sat_per_vbyte, target_conf].some(Number))
        throw new LndError("forceCloseFee");
      const channel = ownChannel(ledger, identity, pointTextOf(channel_point));
      const services = onChain(parts.served(), "CloseChannel");
      const num_pending_htlcs = channel.htlcs.length;
      const closing = force
        ? forceClose(services, channel)
        : closeTogether(services, channel, request);
      if (no_wait) yield { close_instant: { num_pending_htlcs } };
      const transaction = await closing;
      yield { close_pending: pendingUpdate({ txid: transaction.txid, index: 0 }) };
      const isDone = () =>
        force ? channel.closing?.height !== undefined : channel.status === "closed";
      if (await until(streams.blocks, isDone, call.signal)) {
        yield { chan_close: describeClose(channel, transaction, identity) };
      }
    },
    AbandonChannel({ channel_point, pending_funding_shim_only, i_know_what_i_am_doing: isSure }) {
      const { ledger, identity } = parts.served();
      if (!isSure && !pending_funding_shim_only) throw new LndError("abandonUnconfirmed");
      if (channel_point === null) throw new LndError("noOutpoint");
      const point = pointTextOf(channel_point);
      const channel = findChannel(ledger, identity, point);
      if (channel !== undefined) {
        // lnd takes only channels with a thaw height for externally funded, not those from a PSBT.
        if (!isSure) throw new LndError("notShimFunded", point);
        ledger?.abandonChannel(channel, identity);
      }
      return { status: `channel ${point} abandoned` };
    },
  };
}

function forceClose({ ledger, identity }: OnChain, channel: Channel): Transaction {
  if (channel.closing !== undefined) throw new LndError("alreadyForceClosed");
  return ledger.closeChannel({ channel, by: identity, isForced: true, satPerVbyte: 1n });
}

/** Throws LndError at once for a bad request. The close waits for the channel's HTLCs, even if the client leaves. */
function closeTogether(
  services: OnChain,
  channel: Channel,
  request: lnd.CloseChannelRequest,
): Transaction | Promise<Transaction> {
  const { ledger, identity, network, streams, stopping } = services;
  if (!channel.isActive) throw new LndError("peerOfflineClose");
  const rate = readFeeRate(request);
  const { htlcs } = channel;
  if (htlcs.length > 0 && !request.no_wait) throw new LndError("closeWithHtlcs", htlcs.length);
  const deliverTo = wrapError("invalidDeliveryAddress", () =>
    readOptionalScript(request.delivery_address, network),
  );
  const most = BigInt(request.max_fee_per_vbyte) * oneSatPerVbyte;
  if (most !== 0n && most < rate) throw new LndError("maxCloseFee", most, rate);
  const promised = channel.terms.sides?.get(identity)?.closeScript;
  if (promised && deliverTo && promised !== deliverTo) throw new LndError("closeAddressMismatch");
  const order = {
    channel,
    by: identity,
    isForced: false,
    satPerVbyte: rate / oneSatPerVbyte,
    deliverTo,
  };
  if (htlcs.length === 0) return ledger.closeChannel(order);
  if (channel.isDraining) throw new LndError("alreadyClosing");
  channel.isDraining = true;
  const isReady = () => channel.closing !== undefined || (channel.isActive && htlcs.length === 0);
  const closed = until(streams.channels, isReady, stopping).then((isDrained) => {
    channel.isDraining = false;
    if (!isDrained || !channel.isActive) throw new LndError("peerOfflineClose");
    return ledger.closeChannel(order);
  });
  closed.catch(() => {});
  return closed;
}

/** Only a channel that is closed together pays both sides at once. */
function describeClose(
  channel: Channel,
  { txid, outputs }: Transaction,
  identity: string,
): lnd.ChannelCloseUpdateInput {
  const closed = { closing_txid: readTxid(txid), success: true };
  const payouts = channel.closing?.payouts;
  if (payouts === undefined || channel.closing?.isForced === true) return closed;
  const sides = [...payouts.keys()];
  const outputOf = (side: string): lnd.CloseOutputInput | undefined => {
    const output = outputs[sides.indexOf(side)];
    if (output === undefined) return undefined;
    return {
      amount_sat: String(output.amount),
      pk_script: Buffer.from(output.script, "hex"),
      is_local: side === identity,
    };
  };
  return {
    ...closed,
    local_close_output: outputOf(identity),
    remote_close_output: outputOf(channel.peerOf(identity)),
  };
}
