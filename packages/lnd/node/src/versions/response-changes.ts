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
  negotiatingClose: simulated(
    "0.21.3",
    "A channel whose cooperative close has no transaction yet is listed as inactive, instead of as waiting to close.",
    { methods: lightning("ListChannels", "PendingChannels") },
  ),
  resumedForwards: simulated(
    ["0.20.5", "0.21.4"],
    "A forward that was resumed is no longer offered again when its incoming peer reconnects.",
    { methods: router("HtlcInterceptor") },
  ),
  modifierErrorDetail: simulated(
    ["0.20.5", "0.21.4"],
    "An HTLC that the modifier leaves unanswered fails with the detail `INVOICE_INTERCEPTOR_ERROR`.",
    { methods: invoices("HtlcModifier") },
  ),
  brokenAmpSet: notSimulated(
    ["0.20.5", "0.21.4"],
    "An AMP payment whose shares are wrong fails alone, instead of canceling its invoice.",
  ),
  abandonedClose: simulated(
    "0.21.5",
    "If the peer hangs up during a cooperative close, the stream fails with `peer exiting` instead of staying silent.",
    { methods: lightning("CloseChannel") },
  ),
  offsetRangeText: simulated(
    "0.21.5",
    "With native SQL, the error of `ListPayments` for an offset beyond 32 bits has a new text.",
  ),
  relayFeeFloor: simulated(
    ["0.20.6", "0.21.5"],
    "The relay fee of `fee.url` is raised to at least 253 sat/kw.",
    { methods: walletKit("EstimateFee") },
  ),
  commitmentFeeFloor: simulated(
    ["0.20.6", "0.21.5"],
    "A commitment pays at least 253 sat/kw, also with `max-commit-fee-rate-anchors=1`.",
  ),
  sweepCoinOrder: simulated(
    ["0.20.8", "0.21.7"],
    "A sweep that needs a coin for its fee takes the wallet's largest instead of its smallest, which is then unconfirmed.",
  ),
  contestedForceClose: simulated(
    ["0.20.8", "0.21.7"],
    "succeeds instead of failing if the peer's force close is in the mempool",
    { methods: lightning("CloseChannel"), when: "with force" },
  ),
  batchPublishFailure: simulated(
    ["0.20.8", "0.21.7"],
    "If publishing the funding transaction fails, the channels stay pending instead of being abandoned.",
    { methods: lightning("BatchOpenChannel") },
  ),
  freeDummyHops: simulated("0.22", "charges the payer no fee for dummy hops", {
    methods: lightning("AddInvoice"),
    when: "with is_blinded",
  }),
  blindedFeeOverflow: simulated(
    "0.22",
    "states a path's fee correctly above 4294 msat or ppm, where it used to wrap around",
    { methods: lightning("AddInvoice"), when: "with a blinded path" },
  ),
  oldestUnusedAddress: simulated("0.22", "returns the oldest unused address, not the newest", {
    methods: lightning("NewAddress"),
    when: "with an UNUSED type",
  }),
  heightHintCoverage: simulated(
    "0.22",
    "A later registration with a lower height hint scans the blocks that were skipped. Of several past matches for a script, it reports the oldest, not the newest.",
    { methods: chainNotifier("RegisterConfirmationsNtfn", "RegisterSpendNtfn") },
  ),
  walletConflicts: simulated(
    "0.22",
    "Of two conflicting unconfirmed transactions, the wallet counts neither instead of both. It also lists a replacement that pays it nothing, and drops the original when that confirms.",
    {
      methods: [
        ...lightning("GetTransactions", "SubscribeTransactions", "WalletBalance", "ListUnspent"),
        ...walletKit("ListUnspent"),
      ],
    },
  ),
  spentLeases: simulated(
    "0.22",
    "A coin no longer counts as leased once an unconfirmed transaction spends it.",
    { methods: [...lightning("WalletBalance"), ...walletKit("ListLeases")] },
  ),
  walletTransactions: simulated(
    "0.22",
    "Transactions that touch none of the wallet's coins are left out, so offsets can shift. `account` is no longer ignored.",
    { methods: lightning("GetTransactions") },
  ),
  accountDetails: simulated(
    "0.22",
    "Accounts have the master key's fingerprint, and real lnd lists them in a random order.",
    { methods: walletKit("ListAccounts") },
  ),
  newWallet: simulated(
    "0.22",
    "The on-chain wallet is new, and has other texts for many errors, such as those about accounts, coins, leases and the mempool. `ImportTapscript` can be repeated.",
  ),
  finalizeWithPaths: simulated(
    "0.22",
    "Inputs that are not the wallet's coins are signed too if they have a BIP 32 path of its keys.",
    { methods: walletKit("FinalizePsbt") },
  ),
  closeFeeRounding: simulated(
    "0.22",
    "A cooperative close pays for whole virtual bytes, which costs a few satoshis more on a taproot channel.",
  ),
  maxFeeRatio: simulated("0.22", "succeeds up to 5 instead of failing", {
    methods: walletKit("FundPsbt"),
    when: "with a max_fee_ratio above 1",
  }),
  rbfCloseOutputs: simulated("0.22", "With rbf-coop-close, `chan_close` has the outputs too.", {
    methods: lightning("CloseChannel"),
  }),
  stagingRbfCloseBit: simulated(
    "0.22",
    "rbf-coop-close is announced only as feature bit 61, and no longer as 161 too.",
  ),
  offlineUptime: notSimulated(
    "0.22",
    "A channel whose peer has been offline since the start no longer has an `uptime` of 100 %.",
  ),
  networkTotals: notSimulated(
    "0.22",
    "The totals count every channel. Before, real lnd skips some of them at random.",
    { methods: lightning("GetNetworkInfo") },
  ),
  jsonErrorField: simulated(
    ["0.20.4", "0.22"],
    "The REST error for a JSON value of the wrong type names its field.",
  ),
  spontaneousIndexes: simulated(
    "0.22",
    "With native SQL, a keysend or AMP HTLC for an invoice that exists no longer uses up an add index.",
  ),
  remoteSignerEntity: simulated("0.22", "succeeds instead of failing", {
    methods: lightning("BakeMacaroon"),
    when: "with the entity remotesigner",
  }),
} as const;
