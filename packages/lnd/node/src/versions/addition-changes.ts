import { simulated, type VersionChange } from "./version-change.ts";

/** Defines a row whose lists say it all. */
function listed(since: string, lists: Parameters<typeof simulated>[2]): VersionChange {
  return simulated(since, "", lists);
}

/** Further changes to flags, and the API additions of patch releases. From lnd's tags. */
export const additionChanges = {
  api17_1: listed("0.17.1", { addsApi: ["method chainrpc.ChainKit.GetBlockHeader"] }),
  api17_4: listed("0.17.4", {
    addsApi: ["field walletrpc.ListSweepsRequest.start_height"],
  }),
  flags18: listed("0.18", {
    addsFlags: [
      "accept-positive-inbound-fees",
      "db.postgres.skipmigrations",
      "db.sqlite.skipmigrations",
      "db.use-native-sql",
      "protocol.custom-*",
      "protocol.no-timestamp-query-option",
      "routerrpc.fee-estimation-timeout",
      "sweeper.budget*",
      "sweeper.maxfeerate",
      "sweeper.nodeadlineconftarget",
    ],
    deprecatesFlags: [
      "routing.assumechanvalid",
      "sweeper.batchwindowduration",
      "unsafe-disconnect",
    ],
  }),
  blindedInvoices: listed("0.18.3", {
    addsFlags: ["routing.blinding.*"],
    addsApi: [
      "field lnrpc.ChanInfoRequest.chan_point",
      "field lnrpc.Invoice.blinded_path_config",
      "field lnrpc.Invoice.is_blinded",
      "field lnrpc.PayReq.blinded_paths",
      "field lnrpc.SendCoinsRequest.outpoints",
      "field walletrpc.EstimateFeeResponse.min_relay_fee_sat_per_kw",
    ],
  }),
  customChannels: listed("0.18.4", {
    addsFlags: ["protocol.simple-taproot-overlay-chans"],
    addsApi: [
      "field lnrpc.Channel.custom_channel_data",
      "field lnrpc.ChannelBalanceResponse.custom_channel_data",
      "field lnrpc.ChannelCloseUpdate.additional_outputs",
      "field lnrpc.ChannelCloseUpdate.local_close_output",
      "field lnrpc.ChannelCloseUpdate.remote_close_output",
      "field lnrpc.InvoiceHTLC.custom_channel_data",
      "field lnrpc.Payment.first_hop_custom_records",
      "field lnrpc.PendingChannelsResponse.PendingChannel.custom_channel_data",
      "field lnrpc.Route.custom_channel_data",
      "field lnrpc.Route.first_hop_amount_msat",
      "field routerrpc.BuildRouteRequest.first_hop_custom_records",
      "field routerrpc.ForwardHtlcInterceptRequest.in_wire_custom_records",
      "field routerrpc.ForwardHtlcInterceptResponse.in_amount_msat",
      "field routerrpc.ForwardHtlcInterceptResponse.out_amount_msat",
      "field routerrpc.ForwardHtlcInterceptResponse.out_wire_custom_records",
      "field routerrpc.SendPaymentRequest.first_hop_custom_records",
      "field routerrpc.SendToRouteRequest.first_hop_custom_records",
      "method invoicesrpc.Invoices.HtlcModifier",
      "method routerrpc.Router.XAddLocalChanAliases",
      "method routerrpc.Router.XDeleteLocalChanAliases",
      "value lnrpc.CommitmentType.SIMPLE_TAPROOT_OVERLAY",
      "value routerrpc.ResolveHoldForwardAction.RESUME_MODIFIED",
    ],
  }),
  api18_5: listed("0.18.5", {
    addsApi: ["field lnrpc.PolicyUpdateRequest.create_missing_edge"],
  }),
  flags19: listed("0.19", {
    addsFlags: [
      "db.skip-native-sql-migration",
      "gossip.announcement-conf",
      "gossip.msg-*",
      "no-backup-archive",
      "no-disconnect-on-pong-failure",
      "num-restricted-slots",
      "protocol.rbf-coop-close",
    ],
  }),
  flags19_1: listed("0.19.1", { oldDefaults: { "num-restricted-slots": "30" } }),
  api19_2: listed("0.19.2", {
    addsFlags: ["db.no-gc-decayed-log"],
    addsApi: [
      "field lnrpc.ChannelEventUpdate.channel_funding_timeout",
      "field lnrpc.ForwardingEvent.incoming_htlc_id",
      "field lnrpc.ForwardingEvent.outgoing_htlc_id",
      "value lnrpc.ChannelEventUpdate.UpdateType.CHANNEL_FUNDING_TIMEOUT",
    ],
  }),
  flags19_3: listed("0.19.3", {
    addsFlags: ["gossip.filter-concurrency"],
    oldDefaults: { "gossip.msg-rate-bytes": "102400", "gossip.msg-burst-bytes": "204800" },
  }),
  flags20: listed("0.20", {
    addsFlags: [
      "db.postgres.query.*",
      "db.sqlite.query.*",
      "gossip.ban-threshold",
      "gossip.peer-msg-rate-bytes",
      "htlcswitch.quiescencetimeout",
    ],
    deprecatesFlags: ["tor.v2"],
  }),
  flags20_1: listed("0.20.1", {
    addsFlags: ["db.postgres.channeldb-with-global-lock", "db.postgres.walletdb-with-global-lock"],
  }),
  accountability: simulated("0.21", "Feature bit 261 is called accountability, not endorsement.", {
    addsFlags: ["protocol.no-experimental-accountability"],
    deprecatesFlags: ["protocol.no-experimental-endorsement"],
  }),
  flags21: listed("0.21", {
    addsFlags: [
      "db.sync-graph-cache-load",
      "fwd-history-delete-batch-size",
      "neutrino.blockheaderssource",
      "neutrino.filterheaderssource",
      "upfront-shutdown-address",
    ],
    oldDefaults: { "neutrino.useragentversion": "0.12.0-beta" },
  }),
  flagsMaster: listed("master", {
    addsFlags: ["remotesigner.experimental*", "watchonlynode.*"],
  }),
} as const;
