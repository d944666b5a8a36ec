import { simulated } from "./version-change.ts";

const flags = "Flags change.";
const api = "The API grows.";

/** Further changes to flags, and the API additions of patch releases. From lnd's tags. */
export const additionChanges = {
  api17_1: simulated("0.17.1", api, { addsApi: ["method chainrpc.ChainKit.GetBlockHeader"] }),
  api17_4: simulated("0.17.4", api, {
    addsApi: ["field walletrpc.ListSweepsRequest.start_height"],
  }),
  flags18: simulated("0.18", flags, {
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
  blindedInvoices: simulated("0.18.3", "Invoices can have blinded paths, and the API grows.", {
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
  customChannels: simulated("0.18.4", "Custom channels are supported.", {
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
  api18_5: simulated("0.18.5", api, {
    addsApi: ["field lnrpc.PolicyUpdateRequest.create_missing_edge"],
  }),
  flags19: simulated("0.19", flags, {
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
  flags19_1: simulated("0.19.1", flags, { oldDefaults: { "num-restricted-slots": "30" } }),
  api19_2: simulated("0.19.2", api, {
    addsFlags: ["db.no-gc-decayed-log"],
    addsApi: [
      "field lnrpc.ChannelEventUpdate.channel_funding_timeout",
      "field lnrpc.ForwardingEvent.incoming_htlc_id",
      "field lnrpc.ForwardingEvent.outgoing_htlc_id",
      "value lnrpc.ChannelEventUpdate.UpdateType.CHANNEL_FUNDING_TIMEOUT",
    ],
  }),
  flags19_3: simulated("0.19.3", flags, {
    addsFlags: ["gossip.filter-concurrency"],
    oldDefaults: { "gossip.msg-rate-bytes": "102400", "gossip.msg-burst-bytes": "204800" },
  }),
  flags20: simulated("0.20", flags, {
    addsFlags: [
      "db.postgres.query.*",
      "db.sqlite.query.*",
      "gossip.ban-threshold",
      "gossip.peer-msg-rate-bytes",
      "htlcswitch.quiescencetimeout",
    ],
    deprecatesFlags: ["tor.v2"],
  }),
  flags20_1: simulated("0.20.1", flags, {
    addsFlags: ["db.postgres.channeldb-with-global-lock", "db.postgres.walletdb-with-global-lock"],
  }),
  flags21: simulated("0.21", flags, {
    addsFlags: [
      "db.sync-graph-cache-load",
      "fwd-history-delete-batch-size",
      "neutrino.blockheaderssource",
      "neutrino.filterheaderssource",
      "protocol.no-experimental-accountability",
      "upfront-shutdown-address",
    ],
    deprecatesFlags: ["protocol.no-experimental-endorsement"],
    oldDefaults: { "neutrino.useragentversion": "0.12.0-beta" },
  }),
  flagsMaster: simulated("master", flags, {
    addsFlags: ["remotesigner.experimental*", "watchonlynode.*"],
  }),
} as const;
