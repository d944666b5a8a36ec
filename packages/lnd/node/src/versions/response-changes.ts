import { methodsOf, notSimulated, simulated } from "./version-change.ts";

const { lightning, router, invoices, walletKit, chainNotifier } = methodsOf;

/** Changes to the response that the same request gets. */
export const responseChanges = {
  initiatedStatus: simulated(
    "0.18",
    "With `routerrpc.usestatusinitiated`, a payment's first status is `INITIATED`.",
  ),
  feeBuffer: simulated(
    "0.18",
    "The opener of a channel keeps a buffer for fees, so it can send less of its balance.",
    { methods: router("SendPaymentV2", "SendToRouteV2") },
  ),
  dateFilters: simulated("0.18", "compares whole seconds, so the last second is included", {
    methods: lightning("ListPayments", "ListInvoices"),
    when: "with creation_date_end",
  }),
  assumedCltvDelta18: simulated(
    "0.18",
    "An invoice that states no final CLTV delta is assumed to need 18 blocks instead of 9.",
    { methods: lightning("DecodePayReq") },
  ),
  lockedBalance: notSimulated(
    "0.18",
    "`locked_balance` counts outputs that are reserved for a channel.",
    { methods: lightning("WalletBalance") },
  ),
  routeBlindingBits: simulated(
    "0.18",
    "TLV onions are required (feature bit 8 instead of 9), and route blinding (25) is new.",
    {
      methods: lightning("GetInfo"),
      addsFeatures: [[8, 9], [25]],
    },
  ),
  sweeperBudgets: notSimulated(
    "0.18",
    "The sweeper works with budgets and deadlines, and `immediate` replaces `force`.",
    { methods: walletKit("PendingSweeps", "BumpFee") },
  ),
  cancelable: simulated(
    "0.18.3",
    "With `cancelable`, ending the stream of `SendPaymentV2` ends the payment.",
    {
      isApiChange: true,
    },
  ),
  paymentTimeout: simulated("0.19", "tries for 60 seconds instead of failing", {
    methods: router("SendPaymentV2"),
    when: "without timeout_seconds",
  }),
  lncliChannelId: notSimulated(
    "0.19",
    "In `lncli listchannels` and `closedchannels`, `chan_id` is the 32-byte channel ID, and the number is in `scid`. The RPCs are unchanged.",
    { methods: lightning("ListChannels", "ClosedChannels") },
  ),
  statusTexts: simulated("0.19", "Ten methods that returned `{}` have a `status` text.", {
    isApiChange: true,
  }),
  closeWithHtlcs: simulated("0.19", "The error for a channel with pending HTLCs has a new text.", {
    methods: lightning("CloseChannel"),
  }),
  syncedToChain: notSimulated(
    "0.19",
    "`synced_to_chain` also waits until all subsystems have processed the block.",
    { methods: lightning("GetInfo") },
  ),
  sortedHtlcs: notSimulated("0.19", "An invoice's HTLCs are sorted by index.", {
    methods: [...lightning("ListInvoices", "LookupInvoice"), ...invoices("LookupInvoiceV2")],
  }),
  lockedSweeps: notSimulated("0.19", "The list includes outputs that are still time locked.", {
    methods: walletKit("PendingSweeps"),
  }),
  mergedRecords: notSimulated(
    "0.19",
    "With `RESUME_MODIFIED`, the custom records are merged with those of the HTLC.",
    { methods: router("HtlcInterceptor") },
  ),
  regtestFeeEstimate: notSimulated(
    "0.19",
    "On regtest and simnet, fee estimates come from the backend instead of a fixed rate.",
    { methods: [...lightning("EstimateFee"), ...walletKit("EstimateFee")] },
  ),
  endorsementBit: simulated("0.19", "The experimental endorsement (feature bit 261) is new.", {
    methods: lightning("GetInfo"),
    addsFeatures: [[261]],
  }),
  // 0.19 has the bit too, but its release builds always turn it off.
  quiescenceBit: simulated("0.20", "Quiescence (feature bit 35) is announced.", {
    methods: lightning("GetInfo"),
    addsFeatures: [[35]],
  }),
  paymentsPageSize: simulated(
    "0.20",
    "returns 100 payments instead of all; page with index_offset",
    { methods: lightning("ListPayments"), when: "without max_payments" },
  ),
  noInvoicesNotFound: simulated(
    "0.20",
    "A node without any invoice answers NOT_FOUND (404) instead of UNKNOWN (500).",
    { methods: lightning("LookupInvoice") },
  ),
  edgeNotFound: simulated(
    "0.20",
    "An unknown channel gets NOT_FOUND (404) instead of UNKNOWN (500).",
    { methods: lightning("GetChanInfo") },
  ),
  oneBlockTarget: simulated("0.20", "succeeds instead of failing", {
    methods: walletKit("EstimateFee", "FundPsbt"),
    when: "with a target of 1 block",
  }),
  inboundFeeRecord: notSimulated(
    "0.20",
    "A routing policy's `custom_records` no longer repeats the inbound fee.",
    { methods: lightning("GetChanInfo", "DescribeGraph") },
  ),
  flapCount: simulated("0.20", "Flaps are counted only for peers with channels.", {
    methods: lightning("ListPeers"),
  }),
  persistentAnnouncement: notSimulated(
    "0.20",
    "The alias, colour and addresses of the node's announcement survive a restart.",
    { methods: ["peersrpc.Peers.UpdateNodeAnnouncement"] },
  ),
  routeFeeProbes: simulated(
    "0.20.1",
    "Up to three service providers are probed, and the highest fee is returned.",
    { methods: router("EstimateRouteFee") },
  ),
  blindedForwardByNode: notSimulated(
    ["0.20.3", "0.21.2"],
    "A blinded forward by node ID has all bits set in `outgoing_requested_chan_id`, and the node in `outgoing_requested_node_id`.",
    {
      methods: router("HtlcInterceptor"),
    },
  ),
  debugLog: simulated("0.21", "no longer returns the log; set include_log", {
    methods: lightning("GetDebugInfo"),
    when: "without include_log",
  }),
  closeConfirmations: simulated(
    "0.21",
    "A close is final after 3 to 6 confirmations, depending on the capacity, instead of one.",
    { methods: lightning("CloseChannel", "PendingChannels", "ClosedChannels") },
  ),
  hopCapacity: simulated(
    "0.21",
    "A hop's `chan_capacity` is the amount of its HTLC instead of the channel's capacity.",
    {
      methods: [
        ...lightning("QueryRoutes", "ListPayments"),
        ...router(
          "BuildRoute",
          "SendPaymentV2",
          "SendToRouteV2",
          "TrackPaymentV2",
          "TrackPayments",
        ),
      ],
    },
  ),
  expiryDeltas: simulated(
    "0.21",
    "A held invoice is canceled 18 blocks before its HTLC expires instead of 12, and the last hop needs 19 blocks instead of 13.",
    {
      methods: [...invoices("AddHoldInvoice"), ...router("HtlcInterceptor")],
      oldDefaults: { "invoices.holdexpirydelta": "12" },
    },
  ),
  assumedCltvDelta24: simulated(
    "0.21",
    "An invoice that states no final CLTV delta is assumed to need 24 blocks instead of 18.",
    { methods: lightning("DecodePayReq") },
  ),
  accountability: simulated("0.21", "Feature bit 261 is called accountability, not endorsement."),
  finalTaproot: simulated("0.21", "The final taproot channel type (feature bit 81) is new.", {
    addsFeatures: [[81]],
  }),
  lncliTaproot: notSimulated(
    "0.21",
    "`lncli openchannel --channel_type=taproot` opens the final type. The old one is `taproot-staging`.",
  ),
  channelUpdateEvents: simulated("0.21", "The stream also sends `CHANNEL_UPDATE`.", {
    methods: lightning("SubscribeChannelEvents"),
  }),
  failureDetails: notSimulated("0.21", "Events have five more failure details.", {
    methods: router("SubscribeHtlcEvents"),
  }),
  fundMaxLimit: simulated("0.21", "is no longer limited by maxchansize", {
    methods: lightning("OpenChannel", "OpenChannelSync"),
    when: "with fund_max",
  }),
  notifierUnavailable: notSimulated("0.21", "The notifier answers UNAVAILABLE while it starts.", {
    methods: chainNotifier(
      "RegisterBlockEpochNtfn",
      "RegisterConfirmationsNtfn",
      "RegisterSpendNtfn",
    ),
  }),
  lncliUnlockWaits: notSimulated("0.21", "`lncli unlock` waits until the wallet can be unlocked."),
  readOnlyMiddlewares: simulated("0.21", "Several read-only middlewares may register at once.", {
    methods: lightning("RegisterRPCMiddleware"),
  }),
  onionMessageBits: simulated(
    "0.21",
    "Explicit channel types are required (feature bit 44 instead of 45), and onion messages (39) are new.",
    {
      methods: lightning("GetInfo"),
      addsFeatures: [[44, 45], [39]],
    },
  ),
} as const;
