import { codedError, goError } from "./error-definition.ts";

/**
 * lnd's errors about routes, multi-part payments, blinded paths and interceptors. Not compared with
 * a running lnd.
 */
export const routingErrors = {
  // Multi-part payments.
  paymentHasSettled: goError("payment has settled htlcs"),
  paymentHasFailed: goError("payment has failure reason"),
  paymentNotInParts: goError("payment has non-MPP attempts"),
  partWithoutAddress: goError("attempted value doesn't match payment amount"),
  partAddressMismatch: goError("payment address mismatch"),
  partTotalMismatch: goError("mp payment total amount mismatch"),
  partsExceedAmount: goError(
    (sent: bigint, amount: bigint) =>
      `attempted value exceeds payment amount: attempted=${sent} mSAT, payment amount=${amount} mSAT`,
  ),
  /** Not in lnd, which has no such limit. */
  tooManyAttempts: goError((max: number) => `a simulated payment has at most ${max} attempts`),
  skipWithoutParts: goError("cannot skip temp error for non-MPP"),
  ampUnsupported: goError("destination doesn't support AMP payments"),
  featureMissing: goError((bit: number) => `missing feature dependency: ${bit}`),
  /** The missing space is in lnd too. */
  deleteInFlight: goError(
    (hash: string) =>
      `payment '${hash}' has inflight HTLCsand therefore cannot be deleted: payment is in transition`,
  ),

  // Routes.
  emptyRoute: goError("empty route hops provided"),
  routeFeatureUnknown: goError("unknown required feature"),
  routeFeatureMissing: goError("missing dependent feature"),
  invalidRouteSource: goError((reason: string) => `invalid source pubkey: ${reason}`),
  undecodableHopKey: goError((key: string) => `cannot decode pubkey ${key}`),
  hopChannelUnknown: goError(
    (id: string) => `unable to fetch channel edges by channel ID ${id}: edge not found`,
  ),
  hopChannelMismatch: goError("channel edge does not match expected node"),
  mppFieldsMissing: goError((names: string) => `missing ${names}`),
  mppAddressLength: goError(
    (length: number) => `unable to parse payment_addr: invalid hash length of ${length}, want 32`,
  ),
  ampFieldLength: goError((name: string) => `AMP ${name} must be 32 bytes`),
  onionTooLarge: goError((bytes: number) => `max routing info size of ${bytes} bytes exceeded`),
  estimateTarget: goError("specify either a destination or an invoice"),
  estimateKeyLength: goError("invalid length destination key"),
  estimateAmount: goError("amount must be greater than 0"),
  estimateRequestAmount: goError("payment request amount must be greater than 0"),

  lspProbesFailed: goError("all LSP probe payments failed"),

  // The graph and peers.
  outpointFormat: goError("outpoint should be of the form txid:index"),
  outpointTxid: goError("outpoint txid should be 64 hex chars"),
  outpointIndex: goError(
    (index: string, reason: string) =>
      `invalid output index: strconv.ParseUint: parsing ${index}: ${reason}`,
  ),
  edgeAtPointNotFound: codedError("NOT_FOUND", (point: string) => `edge not found: op=${point}`),
  sqlEdgeNotFound: codedError(
    "NOT_FOUND",
    (subject: string) => `could not fetch ${subject}: edge not found`,
  ),
  statusOfUnknownEdge: goError((point: string) => `edge not found: op=${point}`),
  statusOfForeignEdge: goError("unable to extract ChannelUpdate"),
  enableInactiveChannel: goError("unable to enable channel which is not currently active"),
  walletNotSynced: goError("channels cannot be created before the wallet is fully synced"),
  peerPortSyntax: goError((port: string) => `strconv.Atoi: parsing ${port}: invalid syntax`),
  peerPortRange: goError((port: string) => `address ${port}: invalid port`),
  /** The node at the address has another key, so it closes the connection during the handshake. */
  handshakeClosed: goError("EOF"),

  // Blinded paths.
  hintsAndBlindedPaths: goError("can't set both hop hints and add blinded payment paths"),
  noBlindedPathsWanted: goError("blinded max num paths cannot be 0"),
  blindedChainTooLong: goError(
    (min: number, chained: number) =>
      `minimum number of blinded path hops (${min}) must be greater than or equal to ` +
      `the number of hops specified on the chained channels (${chained})`,
  ),
  blindedHopsTooFew: goError(
    "the minimum number of real hops in a blinded path must be smaller than or equal to " +
      "the number of hops expected to be included in each path",
  ),
  tooManyBlindedHops: goError(
    (hops: number, max: number) => `the number of hops, ${hops}, exceeds the maximum of ${max}`,
  ),
  blindedChannelUnknown: goError(
    (id: string, node: string) => `incoming channel ${id} is not seen as owned by node ${node}`,
  ),
  emptyBlindedPath: goError("blinded path requires at least one hop got: 0"),
  encryptedDataMissing: goError(
    (what: string) => `encrypted data should be present if ${what} is provided`,
  ),
  blindedWithTarget: goError(
    (key: string) => `target pubkey: ${key} should not be set when blinded path is provided`,
  ),
  blindedWithHints: goError("route hints and blinded path can't both be set"),
  blindedWithDelta: goError("final cltv delta should be zero for blinded paths"),
  blindedFeaturesDiffer: goError("all blinded paths must have the same set of features"),
  selfIntroduction: goError("introduction point as own node not supported"),

  // HtlcInterceptor and HtlcModifier.
  interceptorExists: goError("interceptor already exists"),
  modifierExists: goError("cannot register interceptor: interceptor client already connected"),
  circuitKeyMissing: codedError(
    "INVALID_ARGUMENT",
    "CircuitKey missing from ForwardHtlcInterceptResponse",
  ),
  unknownForward: goError(
    (channel: string, htlc: string) =>
      `forward does not exist: (Chan ID=${channel}, HTLC ID=${htlc})`,
  ),
  cannotResumeOnChain: goError("cannot resume held htlc in the on-chain flow"),
  cannotFailOnChain: goError("cannot fail held htlc in the on-chain flow"),
  unknownResolveAction: codedError(
    "INVALID_ARGUMENT",
    (action: string) => `unrecognized resolve action ${action}`,
  ),
  unsupportedFailureCode: codedError(
    "INVALID_ARGUMENT",
    (code: string) => `unsupported failure code: ${code}`,
  ),
  interceptorRecordType: codedError(
    "INVALID_ARGUMENT",
    (min: number) =>
      `failed to validate custom records: custom records entry with TLV type below min: ${min}`,
  ),
  preimageMissing: goError("missing preimage"),
  preimageMismatch: goError("preimage does not match hash"),
} as const;
