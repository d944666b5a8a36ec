import { codedError, goError } from "./error-definition.ts";

const entities =
  "[onchain offchain address message remotesigner peers info invoices signer macaroon uri]";
const supported = `supported actions are [read write generate], supported entities are ${entities}`;

/**
 * lnd's errors for Lightning, Router, Invoices and the smaller services. Unless noted, they were
 * observed on v0.21.1. Where master was tested too, the message is master's.
 */
export const lightningErrors = {
  // Amounts.
  satAndMsat: goError("sat and msat arguments are mutually exclusive"),
  negativeAmount: goError("amount cannot be negative"),

  // Invoices.
  duplicateInvoice: goError("invoice with payment hash already exists"),
  /** From lnd's source, including the typo. */
  duplicatePaymentAddr: goError("invoice with payemnt addr already exists"),
  preimageLength: goError((length: number) => `invalid preimage length of ${length}, want 32`),
  hashLength: goError((length: number) => `invalid hash length of ${length}, want 32`),
  lookupHashLength: goError(
    (length: number) => `payment hash must be exactly 32 bytes, is instead ${length}`,
  ),
  /** From lnd's source. */
  memoTooLarge: goError(
    (bytes: number, max: number) => `memo too large: ${bytes} bytes (maxsize=${max})`,
  ),
  descriptionHashLength: goError(
    (length: number) => `description hash is ${length} bytes, must be 32`,
  ),
  negativeInvoiceValue: goError(
    (value: bigint) => `payments of negative value are not allowed, value is ${value}`,
  ),
  /** From lnd's source. */
  invoiceAmountTooLarge: goError(
    (amount: string, max: string) => `invoice amount ${amount} is too large, max is ${max}`,
  ),
  expiryTooLong: goError(
    (seconds: string, max: string) =>
      `expiry of ${seconds} seconds greater than max expiry of ${max} seconds`,
  ),
  cltvDeltaTooLarge: goError(
    (delta: string, max: number) => `CLTV delta of ${delta} is too large, max accepted is: ${max}`,
  ),
  cltvDeltaTooSmall: goError(
    (delta: string, min: number) => `CLTV delta of ${delta} must be greater than minimum of ${min}`,
  ),
  invalidFallbackAddress: goError((reason: string) => `invalid fallback address: ${reason}`),
  fallbackType: goError("unknown fallback address type"),
  fallbackOtherNetwork: goError((network: string) => `fallback address is not for ${network}`),
  emptyRouteHops: goError("number of hop hint within a route must be positive"),
  /** From lnd's source. */
  tooManyHints: goError(
    (max: number) => `number of routing hints must not exceed maximum of ${max}`,
  ),
  preimageOnAmp: goError("preimage set on AMP invoice"),
  /** This and the next are from lnd's source. */
  blindedAmp: goError("AMP invoices with blinded paths are not yet supported"),
  blindedConfigUnset: goError("blinded path config provided but IsBlinded not set"),
  noUsableBlindedPath: goError("could not build any blinded paths"),
  unknownCoinStrategy: goError((value: number) => `unknown coin selection strategy ${value}`),
  noBlindedRoutes: goError(
    "could not find any routes to self to use for blinded route construction",
  ),
  startAfterEnd: goError(
    (start: string, end: string) => `start date(${start}) must be before end date(${end})`,
  ),
  invoiceNotLocated: codedError("NOT_FOUND", "unable to locate invoice"),
  noInvoices: goError("there are no existing invoices"),
  /** From lnd's source. */
  noInvoicesFound: codedError("NOT_FOUND", "there are no existing invoices"),
  invoiceNotFound: goError("unable to locate invoice"),
  invoiceRefHash: codedError(
    "INVALID_ARGUMENT",
    (reason: string) => `unable to parse pay hash: ${reason}`,
  ),
  invoiceRefUnset: codedError("INVALID_ARGUMENT", "invoice ref must be set"),
  /** This and the next two are from lnd's source. */
  invoiceSettled: goError("invoice already settled"),
  invoiceCanceled: goError("invoice already canceled"),
  zeroPreimage: goError("cannot use hash of all-zeroes preimage"),
  htlcSettled: goError("htlc already settled"),
  invoiceNotCanceled: goError("invoice not canceled"),
  deleteAfterRelease: codedError(
    "FAILED_PRECONDITION",
    "cannot delete invoice after preimage release",
  ),
  unknownInvoiceState: goError("unknown invoice state Unknown"),
  unknownHtlcState: goError((state: number) => `unknown state ${state}`),
  unknownStateTransition: goError("unknown state transition"),
  notHoldInvoice: goError(
    (addIndex: number) => `unable to settle hodl invoice: ${addIndex} is not a hodl invoice`,
  ),
  noInvoiceHash: goError("invoice hash must be provided"),
  hashTextLength: goError((length: number) => `invalid hash string length of ${length}, want 64`),
  invoiceStillOpen: goError("invoice still open"),

  // Payments. The first eight are from lnd's source.
  timePreferenceRange: goError("time preference out of range"),
  totalTimeLock: goError(
    (limit: number, max: number) => `total time lock of ${limit} exceeds max allowed ${max}`,
  ),
  cltvLimitTooSmall: goError(
    (limit: number, delta: number) => `cltv limit ${limit} should be greater than ${delta}`,
  ),
  tooManyParts: goError(
    (parts: number, max: number, shardMsat: string) =>
      `requested max_parts (${parts}) exceeds the allowed upper limit of ${max}; ` +
      `cannot send payment amount with max_shard_size_msat=${shardMsat} mSAT`,
  ),
  partsTooSmall: goError(
    (amountMsat: string, maxMsat: string, parts: number, shardMsat: string) =>
      `payment amount ${amountMsat} mSAT exceeds maximum possible amount ${maxMsat} mSAT ` +
      `with max_parts=${parts} and max_shard_size_msat=${shardMsat} mSAT`,
  ),
  customRecordType: goError((min: number) => `no custom records with types below ${min} allowed`),
  firstHopRecordType: goError(
    (min: number) => `custom records entry with TLV type below min: ${min}`,
  ),
  keysendInParts: goError(
    "keysend payments cannot specify a max shard amount - MPP not supported with keysend payments",
  ),
  selfPayment: goError("self-payments not allowed"),
  vertexLength: goError((length: number) => `invalid vertex length of ${length}, want 33`),
  vertexTextLength: goError(
    (length: number) => `invalid vertex string length of ${length}, want 66`,
  ),
  amountUnspecified: goError("amount must be specified"),
  amountSpecified: goError("amount must not be specified when paying a non-zero amount invoice"),
  destAndRequest: goError("dest and payment_request cannot appear together"),
  /** This and the next two are from lnd's source. */
  hashAndRequest: goError("payment_hash and payment_request cannot appear together"),
  cltvAndRequest: goError("final_cltv_delta and payment_request cannot appear together"),
  zeroAmountUnspecified: goError("amount must be specified when paying a zero amount invoice"),
  /** This and the next two are from lnd's source. */
  requestWithoutAddress: goError(
    "payment request must contain either a payment address or blinded paths",
  ),
  ampFlagMissing: goError(
    "the AMP flag (--amp or SendPaymentRequest.Amp) must be set to pay an AMP invoice",
  ),
  requestExpired: goError((until: string) => `invoice expired. Valid until ${until}`),
  paymentInFlight: codedError("ALREADY_EXISTS", "payment is in transition"),
  alreadyPaid: codedError("ALREADY_EXISTS", "invoice is already paid"),
  paymentNotInitiated: codedError("NOT_FOUND", "payment isn't initiated"),
  nonBucketElement: goError("non bucket element in payments bucket"),
  deleteAllAndSome: goError(
    "`all_payments` cannot be set to true while either `failed_payments_only` or `failed_htlcs_only` is also set to true",
  ),
  deleteNothing: goError(
    "at least one of the options `all_payments`, `failed_payments_only`, or `failed_htlcs_only` must be set to true",
  ),

  // Messages.
  nothingToSign: goError("need a message to sign"),
  nothingToVerify: goError("need a message to verify"),
  invalidZbase32: goError(
    (at: number) => `failed to decode signature: illegal z-base-32 data at input byte ${at}`,
  ),

  // Macaroons.
  noPermissions: goError(
    `permission list cannot be empty. specify at least one action/entity pair. ${supported}`,
  ),
  invalidEntity: goError(`invalid permission entity. ${supported}`),
  invalidAction: goError(`invalid permission action. ${supported}`),
  invalidUri: goError(
    "invalid permission action, must be an existing URI in the format /package.Service/MethodName",
  ),
  defaultRootKeyKept: goError("the specified ID cannot be deleted"),
  permissionsAndPath: goError(
    "cannot check default permissions from full method and from provided permission list at the same time",
  ),
  permissionsPathMissing: goError(
    "cannot check default permissions from full method without providing the full method name",
  ),
  /** Carries the error that a call with this macaroon would have received. */
  macaroonNotValid: codedError("INVALID_ARGUMENT", (reason: string) => reason),
  noDefaultPermissions: goError((path: string) => `no permissions found for full method ${path}`),

  // The chain, the graph, channels and peers.
  accountNotFound: goError((name: string) => `account not found: account name '${name}' not found`),
  activeAndInactive: goError("either `active_only` or `inactive_only` can be set, but not both"),
  publicAndPrivate: goError("either `public_only` or `private_only` can be set, but not both"),
  noFeePreference: goError("no fee preference specified"),
  minConfirmations: goError("min confirmations must be >= 0"),
  maxConfirmations: goError("max confirmations must be >= min confirmations"),
  accountNumber: goError(
    "failed to convert private key for account: account number may not exceed 2147483647",
  ),
  confirmationTarget: goError("confirmation target must be greater than 0"),
  nextAddressType: goError((type: string) => `invalid address type for next address: ${type}`),
  invalidPeerKey: goError((reason: string) => `invalid \`peer\` key: ${reason}`),
  nodeNotFound: codedError("NOT_FOUND", "unable to find node"),
  authProofAlone: goError("include_auth_proof depends on include_channels"),
  channelUnspecified: goError("specify either chan_id or chan_point"),
  edgeNotFound: codedError("NOT_FOUND", "edge not found"),
  noFundingAmount: goError("local funding amount must be non-zero"),
  noPeerAddress: goError("need: lnc pubkeyhash@hostname"),
  undecodablePeer: goError((reason: string) => `unable to decode pubkey bytes: ${reason}`),
  unparsablePeer: goError((reason: string) => `unable to parse pubkey: ${reason}`),
  peerNotConnected: goError(
    (key: string) => `unable to disconnect peer: peer ${key} is not connected`,
  ),
  targetChannelNotFound: goError("unable to find target channel"),
  insufficientBalance: goError("insufficient local balance"),
  htlcUnknown: codedError("NOT_FOUND", "htlc unknown"),
  htlcLookupOff: codedError(
    "UNAVAILABLE",
    "cannot lookup with flag --store-final-htlc-resolutions=false",
  ),

  /** The rest of this group is from lnd's source. */
  insufficientFunds: goError("insufficient funds available to construct transaction"),
  noFundingCoins: goError(
    (wanted: string, present: string) =>
      `not enough witness outputs to create funding transaction, need ${wanted} only have ${present} available`,
  ),
  channelNotFound: goError("channel not found"),
  channelTooSmall: goError(
    (min: number) => `channel is too small, the minimum channel size is: ${min} SAT`,
  ),
  channelTooLarge: goError(
    (max: string) => `funding amount is too large, the max channel size is: ${max}`,
  ),
  pushTooLarge: goError(
    "amount pushed to remote peer for initial state must be below the local funding amount",
  ),
  peerNotOnline: goError((key: string) => `peer ${key} is not online`),
  peerAlreadyConnected: goError((peer: string) => `already connected to peer: ${peer}`),
  connectionRefused: goError(
    (address: string) => `dial tcp ${address}: connect: connection refused`,
  ),
  selfConnection: goError("cannot make connection to self"),
  peerOfflineClose: goError(
    "unable to gracefully close channel while peer is offline (try force closing it instead): channel link not found",
  ),
  peerExiting: goError("peer exiting"),
  noChannelPoint: goError("must specify channel point in close channel"),
  timeLockDeltaTooSmall: goError(
    (delta: number, min: number) =>
      `time lock delta of ${delta} is too small, minimum supported is ${min}`,
  ),
  blockNotFound: goError("block not found"),
  blockOutOfRange: goError("-1: Block number out of range"),
  noHops: goError("no hops specified"),
  noOutgoingChannel: goError(
    (index: number) => `no matching outgoing channel available for node index ${index}`,
  ),
  noRoute: goError("unable to find a path to destination"),
  noRoutesProvided: goError("unable to send, no routes provided"),
  cannotAttachAddr: goError("cannot attach payment addr"),
  addressOtherNetwork: goError(
    (address: string, network: string) =>
      `address: ${address} is not valid for this network: ${network}`,
  ),
  noOutputs: goError("no outputs"),
  outputNegative: goError("transaction output amount is negative"),
  outputTooLarge: goError("transaction output amount exceeds maximum value"),
  outputDust: goError("transaction output is dust"),
  sendAllAmount: goError("amount set while SendAll is active"),

  // Keys. From lnd's source.
  signNoMessage: goError("a message to sign MUST be passed in"),
  signNoKey: goError("a key locator MUST be passed in"),
  schnorrCompact: goError("compact format can not be used for Schnorr signatures"),
  verifyNoMessage: goError("a message to verify MUST be passed in"),
  verifyNoSignature: goError("a signature to verify MUST be passed in"),
  verifyNoKey: goError("a pubkey to verify MUST be passed in"),
  noEphemeralKey: goError("must provide ephemeral pubkey"),
  keyLocatorTwice: goError("use either key_desc or key_loc"),
  transactionLabelled: goError("transaction already labelled"),
  noLabel: goError("cannot label transaction with empty label"),

  customMessageType: goError(
    (type: number) => `msg type: ${type} not in custom range: <unknown> and not overridden`,
  ),
  peerUnknown: codedError("NOT_FOUND", "peer is not connected"),
  outputLocked: goError("output already locked: lease output: output already locked"),
  lockId: goError("id must be 32 random bytes"),

  // PSBTs. From lnd's source.
  psbtInput: goError((index: number) => `input ${index} not found in list of non-locked UTXO`),
  psbtTemplate: goError((reason: string) => `could not parse PSBT: ${reason}`),
  psbtUnreadable: goError((reason: string) => `error parsing PSBT: ${reason}`),
  psbtUnfinished: goError((reason: string) => `error finalizing PSBT: ${reason}`),
  noPsbtTemplate: goError(
    "transaction template missing, need to specify either PSBT or raw TX template",
  ),
  noPsbtFee: goError(
    "fee definition missing, need to specify either target_conf, sat_per_vbyte or sat_per_kw",
  ),
  customLockId: goError("custom lock ID must be exactly 32 bytes"),

  // Logging.
  invalidDebugLevel: goError((reason: string) => `the specified ${reason}`),

  // The chain backend. Recorded from v0.21.2 with bitcoind.
  backendUnreachable: goError(
    (context: string, method: string, id: number, address: string) =>
      `${context}invalid http POST response (nil), method: ${method}, id: ${id}, last error=Post "http://${address}": dial tcp ${address}: connect: connection refused`,
  ),

  // Smaller services.
  watchtowerInactive: goError("watchtower not active"),
  watchtowerClientInactive: goError("watchtower client not active"),
  neutrinoInactive: goError("no active neutrino instance"),
} as const;
