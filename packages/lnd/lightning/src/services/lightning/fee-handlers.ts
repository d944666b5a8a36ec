import { mapInTurns } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { getChannelPoint } from "../../channels/describe-channel.ts";
import { graphId } from "../../channels/describe-graph.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { selectStoreRules } from "../../stores/store-rules.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";
import { defaultListLength } from "./invoice-handlers.ts";

const dayMs = 86_400_000;

/** Returns the handlers for the fee report and the forwarding history. */
export function feeHandlers({ getServices, config }: HandlerDeps): LightningHandlers {
  return {
    FeeReport: () => reportFees(getServices()),
    ForwardingHistory: (request) => listForwardings(getServices(), config, request),
  };
}

function reportFees(services: NodeServices): lnd.FeeReportResponseInput {
  const { ledger, identity, invoiceDeps } = services;
  const nowMs = invoiceDeps.clock.unixNow();
  const forwards = ledger?.payments.forwardings.filter(({ node }) => node === identity) ?? [];
  const feesEarned = (days: number) =>
    String(
      forwards
        .filter(({ atMs }) => atMs > nowMs - days * dayMs)
        .reduce((total, forward) => total + forward.incomingMsat - forward.outgoingMsat, 0n) /
        1000n,
    );
  return {
    channel_fees: ledger?.gossip
      .viewOf(identity)
      .channelsOf(identity)
      .map((channel) => {
        const policy = channel.policies.get(identity);
        const rate = policy?.feeRate ?? 0n;
        return {
          chan_id: graphId(channel),
          channel_point: getChannelPoint(channel),
          base_fee_msat: String(policy?.baseFeeMsat ?? 0n),
          inbound_base_fee_msat: Number(policy?.inboundBaseFeeMsat ?? 0n),
          inbound_fee_per_mil: Number(policy?.inboundFeeRate ?? 0n),
          fee_per_mil: String(rate),
          fee_rate: Number(rate) / 1_000_000,
        };
      }),
    day_fee_sum: feesEarned(1),
    week_fee_sum: feesEarned(7),
    month_fee_sum: feesEarned(30),
  };
}

async function listForwardings(
  { ledger, identity, invoiceDeps }: NodeServices,
  config: HandlerDeps["config"],
  request: lnd.ForwardingHistoryRequest,
): Promise<lnd.ForwardingHistoryResponseInput> {
  const { index_offset: offset, num_max_events, peer_alias_lookup: includeAliases } = request;
  const nowMs = invoiceDeps.clock.unixNow();
  const startMs = Number(request.start_time) * 1000;
  const endMs = request.end_time === "0" ? nowMs : Number(request.end_time) * 1000;
  const isInPeriod = (atMs: number) => atMs >= startMs && atMs <= endMs;
  const matchesFilter = (ids: readonly string[], id: string) =>
    ids.length === 0 || ids.includes(id);
  const forwards =
    ledger?.payments.forwardings.filter(
      ({ node, atMs, incomingChannel, outgoingChannel }) =>
        node === identity &&
        isInPeriod(atMs) &&
        matchesFilter(request.incoming_chan_ids, incomingChannel) &&
        matchesFilter(request.outgoing_chan_ids, outgoingChannel),
    ) ?? [];
  const page = forwards.slice(offset, offset + (num_max_events || defaultListLength));
  const graph = ledger?.gossip.viewOf(identity);
  const edgeError = selectStoreRules(config).createEdgeError().message;
  const peerAlias = (id: string, subject: string) => {
    if (!includeAliases) return "";
    const peer = graph?.channelOf(id)?.peerOf(identity);
    if (peer !== undefined) return graph?.announcementOf(peer)?.alias ?? "";
    return `unable to lookup ${subject}: rpc error: code = NotFound desc = ${edgeError}`;
  };
  return {
    forwarding_events: await mapInTurns(page, (forward) => ({
      timestamp: Math.floor(forward.atMs / 1000),
      timestamp_ns: String(BigInt(Math.floor(forward.atMs)) * 1_000_000n),
      chan_id_in: forward.incomingChannel,
      chan_id_out: forward.outgoingChannel,
      amt_in: String(forward.incomingMsat / 1000n),
      amt_out: String(forward.outgoingMsat / 1000n),
      fee: String((forward.incomingMsat - forward.outgoingMsat) / 1000n),
      fee_msat: String(forward.incomingMsat - forward.outgoingMsat),
      amt_in_msat: String(forward.incomingMsat),
      amt_out_msat: String(forward.outgoingMsat),
      peer_alias_in: peerAlias(forward.incomingChannel, "peer alias"),
      // The missing space is in lnd too.
      peer_alias_out: peerAlias(forward.outgoingChannel, "peeralias"),
      incoming_htlc_id: forward.incomingIndex,
      outgoing_htlc_id: forward.outgoingIndex,
    })),
    last_offset_index: offset + page.length,
  };
}
