import { mapInTurns } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { pointOf } from "../../channels/describe-channel.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { openChannels } from "./channel-handlers.ts";
import { defaultListLength } from "./invoice-handlers.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

const dayMs = 86_400_000;

/** Calls about what the node asks for payments that it forwards, and what it got. */
export function feeHandlers({ served }: LightningParts): LightningHandlers {
  return {
    FeeReport: () => reportFees(served()),
    ForwardingHistory: (request) => listForwardings(served(), request),
  };
}

function reportFees(services: NodeServices): lnd.FeeReportResponseInput {
  const { ledger, identity, invoiceMaker } = services;
  const nowMs = invoiceMaker.clock.unixNow();
  const own = ledger?.payments.forwardings.filter(({ node }) => node === identity) ?? [];
  const earned = (days: number) =>
    String(
      own
        .filter(({ atMs }) => atMs > nowMs - days * dayMs)
        .reduce((total, one) => total + one.incomingMsat - one.outgoingMsat, 0n) / 1000n,
    );
  return {
    channel_fees: openChannels(services).map((channel) => {
      const policy = channel.policies.get(identity);
      const rate = policy?.feeRate ?? 0n;
      return {
        chan_id: channel.id,
        channel_point: pointOf(channel),
        base_fee_msat: String(policy?.baseFeeMsat ?? 0n),
        inbound_base_fee_msat: Number(policy?.inboundBaseFeeMsat ?? 0n),
        inbound_fee_per_mil: Number(policy?.inboundFeeRate ?? 0n),
        fee_per_mil: String(rate),
        fee_rate: Number(rate) / 1_000_000,
      };
    }),
    day_fee_sum: earned(1),
    week_fee_sum: earned(7),
    month_fee_sum: earned(30),
  };
}

async function listForwardings(
  { ledger, identity, invoiceMaker }: NodeServices,
  request: lnd.ForwardingHistoryRequest,
): Promise<lnd.ForwardingHistoryResponseInput> {
  const { index_offset: offset, num_max_events, peer_alias_lookup: hasAliases } = request;
  const nowMs = invoiceMaker.clock.unixNow();
  const startMs = Number(request.start_time) * 1000;
  const endMs = request.end_time === "0" ? nowMs : Number(request.end_time) * 1000;
  const isAmong = (ids: readonly string[], id: string) => ids.length === 0 || ids.includes(id);
  const all =
    ledger?.payments.forwardings.filter(
      ({ node, atMs, incomingChannel, outgoingChannel }) =>
        node === identity &&
        atMs >= startMs &&
        atMs <= endMs &&
        isAmong(request.incoming_chan_ids, incomingChannel) &&
        isAmong(request.outgoing_chan_ids, outgoingChannel),
    ) ?? [];
  const shown = all.slice(offset, offset + (num_max_events || defaultListLength));
  const aliasAt = (id: string) =>
    hasAliases ? (ledger?.nodeOf(ledger.channelOf(id)?.peerOf(identity) ?? "")?.alias ?? "") : "";
  return {
    forwarding_events: await mapInTurns(shown, (one) => ({
      timestamp: Math.floor(one.atMs / 1000),
      timestamp_ns: String(BigInt(Math.floor(one.atMs)) * 1_000_000n),
      chan_id_in: one.incomingChannel,
      chan_id_out: one.outgoingChannel,
      amt_in: String(one.incomingMsat / 1000n),
      amt_out: String(one.outgoingMsat / 1000n),
      fee: String((one.incomingMsat - one.outgoingMsat) / 1000n),
      fee_msat: String(one.incomingMsat - one.outgoingMsat),
      amt_in_msat: String(one.incomingMsat),
      amt_out_msat: String(one.outgoingMsat),
      peer_alias_in: aliasAt(one.incomingChannel),
      peer_alias_out: aliasAt(one.outgoingChannel),
      incoming_htlc_id: one.incomingIndex,
      outgoing_htlc_id: one.outgoingIndex,
    })),
    last_offset_index: offset + shown.length,
  };
}
