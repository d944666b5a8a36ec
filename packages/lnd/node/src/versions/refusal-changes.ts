import { methodsOf, notSimulated, simulated } from "./version-change.ts";

const { lightning, router, invoices, walletKit } = methodsOf;

const openings = lightning("OpenChannel", "OpenChannelSync", "BatchOpenChannel");
const decoders = [...lightning("DecodePayReq"), ...router("SendPaymentV2", "EstimateRouteFee")];

/** Removals, and requests or settings that lnd has begun to reject. */
export const refusalChanges = {
  litecoin: simulated(
    "0.18",
    "Litecoin is gone, and `bitcoin.active`, which was required, is deprecated.",
  ),
  feeUrl: simulated("0.18", "`fee.url` replaces the two other fee URL flags."),
  deleteAllPayments: simulated("0.18", "fails instead of deleting everything; set all_payments", {
    methods: lightning("DeleteAllPayments"),
    when: "without an option",
  }),
  ampFlag: simulated("0.18", "Paying an AMP invoice needs `amp: true`.", {
    methods: router("SendPaymentV2"),
  }),
  skipTempErr: simulated("0.18", "fails unless the route has an MPP record", {
    methods: router("SendToRouteV2"),
    when: "with skip_temp_err",
  }),
  closeAllConfirmation: notSimulated("0.18", "`lncli closeallchannels` asks for confirmation."),
  unknownSection: simulated(
    "0.18.3",
    "An unknown section in lnd.conf stops the start. Before, lnd warned and ignored the rest of the file.",
  ),
  bumpFeeTarget: notSimulated("0.18.5", "uses it for the initial fee rate, not the deadline", {
    methods: walletKit("BumpFee"),
    when: "with target_conf",
  }),
  bumpFeeDeadline: simulated("0.18.5", "`BumpFee` has `deadline_delta`, which needs `budget`.", {
    isApiChange: true,
  }),
  shardLimits: simulated(
    "0.19",
    "fails with more than 1000 parts, with an amount that the parts cannot carry, and with keysend",
    { methods: router("SendPaymentV2"), when: "with max_shard_size_msat" },
  ),
  negativeFeeLimit: simulated("0.19", "fails instead of paying any fee", {
    methods: router("SendPaymentV2"),
    when: "with a negative fee limit",
  }),
  maxCloseFee: simulated("0.19", "fails if the fee rate is higher", {
    methods: lightning("CloseChannel"),
    when: "with max_fee_per_vbyte",
  }),
  paymentAddressRequired: simulated(
    "0.20",
    "An invoice with neither a payment address nor blinded paths is not paid.",
    { methods: router("SendPaymentV2") },
  ),
  strictInvoiceDecoding: simulated(
    "0.20",
    "An invoice with an empty route hint, or a description that is not UTF-8, does not decode.",
    { methods: [...lightning("DecodePayReq"), ...router("SendPaymentV2")] },
  ),
  maxTimeLockDelta: simulated(
    ["0.20.2", "0.21.1"],
    "A channel's time lock delta may not exceed `max-cltv-expiry` (2016).",
    { methods: lightning("UpdateChannelPolicy") },
  ),
  maxFinalExpiry: notSimulated(
    ["0.20.2", "0.21.1"],
    "The last hop fails an HTLC that expires more than `max-cltv-expiry` blocks ahead.",
    { methods: router("SendToRouteV2") },
  ),
  rbfDeliveryScript: simulated(
    ["0.20.3", "0.21.2"],
    "A peer also rejects a close to an address that is not segwit if both sides have rbf-coop-close.",
    { methods: lightning("CloseChannel") },
  ),
  legacyPayments: simulated(
    "0.21",
    "Lightning's `SendPayment`, `SendPaymentSync`, `SendToRoute` and `SendToRouteSync` are gone with their REST routes, and so are the Router's `SendPayment`, `SendToRoute` and `TrackPayment`.",
    { isApiChange: true },
  ),
  outgoingChanId: simulated(
    "0.21",
    "`outgoing_chan_id` is gone from `QueryRoutes` and `SendPaymentV2`, and no longer restricts the route.",
    { isApiChange: true },
  ),
  minCltvDelta: simulated(
    "0.21",
    "fails, because the minimum is 24 instead of 18; the same applies to bitcoin.timelockdelta",
    {
      methods: [...lightning("AddInvoice", "UpdateChannelPolicy"), ...invoices("AddHoldInvoice")],
      when: "with a CLTV delta from 18 to 23",
    },
  ),
  torV2Flag: simulated("0.21", "`tor.v2` is gone."),
  torV2Addresses: notSimulated(
    "0.21",
    "Version 2 onion addresses are rejected in `externalip`, `listen` and `ConnectPeer`.",
    { methods: lightning("ConnectPeer") },
  ),
  imageWithoutCurl: notSimulated(
    "0.21",
    "The official image has wget instead of curl. `leaderlab check` reports probes that need curl.",
  ),
  // The notes of 0.20.5 list this too, but its source does not have it.
  legacyCommitment: simulated("0.21.4", "fails; existing channels of that type keep working", {
    methods: openings,
    when: "with commitment_type LEGACY",
  }),
  duplicatePaymentHash: simulated(["0.20.5", "0.21.4"], "fails instead of using the first", {
    methods: decoders,
    when: "with an invoice that has two payment hashes",
  }),
  restoredForceClose: notSimulated(
    ["0.20.8", "0.21.7"],
    "A force close of a channel that was restored from a backup is refused.",
  ),
  zeroCsvDelay: notSimulated(
    ["0.20.8", "0.21.8"],
    "A new channel with a CSV delay of 0 is refused.",
  ),
  featureDependencies: notSimulated(
    "0.22",
    "lnd does not start with `protocol.no-any-segwit` and either `protocol.simple-taproot-chans` or `protocol.rbf-coop-close`.",
  ),
  satPerByte: simulated("0.22", "fails; use sat_per_vbyte", {
    methods: [
      ...lightning("SendCoins", "SendMany", "OpenChannel", "OpenChannelSync", "CloseChannel"),
      ...walletKit("BumpFee"),
    ],
    when: "with sat_per_byte",
  }),
  memoCharacters: simulated("0.22", "fails; remove such characters, or use description_hash", {
    methods: [...lightning("AddInvoice"), ...invoices("AddHoldInvoice")],
    when: "with a newline, a joiner or another invisible character in the memo",
  }),
  aliasCharacters: simulated("0.22", "fails; remove such characters", {
    methods: ["peersrpc.Peers.UpdateNodeAnnouncement"],
    when: "with a newline, a joiner or another invisible character in the alias",
  }),
  anchorsRequired: simulated("0.22", "fails; existing channels of that type keep working", {
    methods: openings,
    when: "with commitment_type STATIC_REMOTE_KEY",
  }),
  unambiguousInvoices: simulated("0.22", "fails; ask the payee for another invoice", {
    methods: decoders,
    when: "with an invoice that has a field of the wrong length, two payment addresses or an ambiguous signature",
  }),
  maxFeeRate: simulated("0.22", "fails", {
    methods: [
      ...lightning("SendCoins", "SendMany", "BatchOpenChannel"),
      ...walletKit("SendOutputs", "FundPsbt"),
    ],
    when: "with more than 1000 sat/vbyte",
  }),
  leasesWithoutExpiry: simulated(
    "0.22",
    "`no_expiry` and `input_lease_no_expiry` replace the leases that last until their spend has a number of confirmations.",
    { isApiChange: true },
  ),
  customKeyFamilies: simulated("0.22", "fails until DeriveKey has been called for that family", {
    methods: ["signrpc.Signer.SignMessage", "signrpc.Signer.DeriveSharedKey"],
    when: "with a key family above 255",
  }),
  lncliSatPerByte: notSimulated(
    "0.22",
    "lncli has lost `--sat_per_byte` and `--channel_type=tweakless`. `leaderlab lncli` lacks them on every release.",
  ),
} as const;
