import { codedError, goError, wrappingError } from "./error-definition.ts";

/** Formats satoshis as btcutil does: `0.01000000 BTC`, `2 BTC`. */
export function bitcoins(amount: bigint): string {
  const digits = String(amount).padStart(9, "0");
  return `${digits.slice(0, -8)}.${digits.slice(-8)} BTC`.replace(".00000000", "");
}

/**
 * lnd's errors about channels, channel backups and node announcements. From the source of v0.21.
 */
export const channelErrors = {
  // Requests to open a channel.
  noNodeKey: goError("NodePubkey is not set"),
  channelToSelf: goError("cannot open channel to self"),
  shimAndFundMax: goError(
    "cannot provide a psbt funding shim while committing the maximum wallet balance towards the channel opening",
  ),
  amountAndFundMax: goError("cannot use a local funding amount and fundmax parameters"),
  fundsBelowMinimum: goError(
    (funds: bigint, min: bigint) =>
      `available funds(${bitcoins(funds)}) below the minimum amount(${bitcoins(min)})`,
  ),
  fundingCoinUnavailable: wrappingError("outpoint already spent or locked by another subsystem"),
  remoteReserveTooLarge: goError(
    "remote channel reserve must be less than the %20 of the channel capacity",
  ),
  remoteMaxHtlcs: goError(
    (count: number, max: number) => `remote-max-htlcs (${count}) cannot be greater than ${max}`,
  ),
  invalidCloseAddress: wrappingError("error parsing upfront shutdown: invalid address"),
  notAddressOf: goError(
    (address: string, network: string) => `${address} is not a ${network} address`,
  ),
  zeroConfWithoutType: goError("use anchors for zero-conf"),
  publicTaproot: goError("taproot channels must be private"),
  publicAlias: goError("option-scid-alias chantype for public channel"),
  unsupportedChannelType: goError("requested channel type not supported"),
  deprecatedChannelType: goError(
    "the legacy and static remote key commitment types are deprecated, new channels must use the anchors commitment type or later",
  ),
  proposedTypeDeprecated: goError("channel type deprecated"),
  noAnchorSupport: goError(
    "peer does not support the anchors commitment type, which is required for new channels",
  ),
  channelMemoTooLong: goError(
    (memo: string, bytes: number, max: number) =>
      `provided memo (${memo}) is of length ${bytes}, exceeds ${max}`,
  ),
  funderBalanceDust: goError(
    (balance: bigint, fee: bigint, min: bigint) =>
      `funder balance too small (${balance}) with fee=${fee} sat, minimum=${min} sat required`,
  ),

  // Batches.
  emptyBatch: goError("specify at least one channel"),
  batchFailed: wrappingError("batch funding failed"),
  batchChannel: goError(
    (index: number, reason: string) => `error parsing channel ${index}: ${reason}`,
  ),
  batchPendingId: goError((id: string) => `invalid temp chan ID ${id}`),
  batchNegotiation: wrappingError("error batch opening channel, initial negotiation failed"),
  batchFunding: wrappingError("error funding PSBT for batch channel open"),

  // Negotiation.
  peerRefused: goError(
    (peer: string, id: string, reason: string) =>
      `received funding error from ${peer}: chan_id=${id}, err=${reason}`,
  ),
  peerDisconnected: goError("peer disconnected"),
  reservationTimedOut: goError(
    (peer: string, id: string) =>
      `reservation timed out waiting for peer (peer_id:${peer}, chan_id:${id})`,
  ),
  peerCanceled: wrappingError("remote canceled funding, possibly timed out"),
  invalidUpfrontScript: goError("invalid shutdown script"),
  peerInternalError: goError("funding failed due to internal error"),
  channelRejected: goError("channel rejected"),
  tooManyPending: goError("Number of pending channels exceed maximum"),
  belowMinChanSize: goError(
    (size: bigint, min: bigint) =>
      `chan size of ${bitcoins(size)} is below min chan size of ${bitcoins(min)}`,
  ),
  aboveMaxChanSize: goError(
    (size: bigint, max: bigint) =>
      `chan size of ${bitcoins(size)} exceeds maximum chan size of ${bitcoins(max)}`,
  ),
  pushRejected: goError("non-zero push amounts are disabled"),
  delayTooLarge: goError(
    (delay: number, max: number) => `CSV delay too large: ${delay}, max is ${max}`,
  ),
  reserveTooSmall: goError(
    (reserve: bigint, min: bigint) =>
      `channel reserve of ${reserve} sat is too small, min is ${min} sat`,
  ),
  reserveTooLarge: goError(
    (reserve: bigint, max: bigint) =>
      `channel reserve is too large: ${reserve} sat, max is ${max} sat`,
  ),
  minHtlcTooLarge: goError(
    (msat: bigint, max: bigint) =>
      `minimum HTLC value is too large: ${msat} mSAT, max is ${max} mSAT`,
  ),
  maxHtlcsTooSmall: goError(
    (count: number, min: number) => `maxHtlcs is too small: ${count}, min is ${min}`,
  ),
  inFlightTooSmall: goError(
    (msat: bigint, min: bigint) => `maxValueInFlight too small: ${msat} mSAT, min is ${min} mSAT`,
  ),
  depthTooLarge: goError(
    (depth: number, max: number) => `minimum depth of ${depth} is too large, max is ${max}`,
  ),

  // Funding from a PSBT.
  noPendingId: goError("pending chan ID not set"),
  pendingIdTaken: goError((id: string) => `pendingChannelID(${id}) already present`),
  feeWithPsbt: goError("specifying fee estimation parameters is not supported for PSBT funding"),
  basePsbt: wrappingError("error parsing base PSBT"),
  psbtShimRegistered: goError("PSBT shim must only be sent when opening a channel"),
  noReservation: goError(
    (id: string) => `no channel reservation found for pendingChannelID(${id})`,
  ),
  noFundingIntent: goError((id: string) => `no funding intent found for pendingChannelID(${id})`),
  fundingCanceled: goError("user canceled funding"),
  fundingState: goError(
    (state: string, expected: string) => `invalid state. got ${state} expected ${expected}`,
  ),
  fundingPsbtUnreadable: wrappingError("error parsing psbt"),
  fundingTxUnreadable: wrappingError("error parsing final raw TX"),
  skipFinalizeAlone: goError("cannot set skip_finalize for channel that did not set no_publish"),
  psbtUnverified: wrappingError("error verifying PSBT"),
  noFundingOutput: goError("funding output not found in PSBT"),
  noFundingInputs: goError("PSBT has no inputs"),
  fundingInputUnknown: goError(
    (index: number) => `error determining input sum: input ${index} has no UTXO information`,
  ),
  fundingWithoutFee: goError("input amount sum must be larger than output amount sum"),
  psbtAndRawTx: goError("cannot set both signed PSBT and final raw TX at the same time"),
  nothingToFinalize: goError("PSBT or raw transaction to finalize missing"),
  rawTxUnfinished: wrappingError("error finalizing raw TX"),
  fundingCountDiffers: goError(
    (part: string) => `${part} differ from verified PSBT: number of ${part} are different`,
  ),
  fundingOutputDiffers: goError(
    (index: number) => `outputs differ from verified PSBT: output ${index} is different`,
  ),
  fundingInputDiffers: goError(
    (index: number) =>
      `inputs differ from verified PSBT: previous outpoint of input ${index} is different`,
  ),
  fundingUnsigned: goError(
    (index: number) => `inputs not signed: input ${index} has no signature data attached`,
  ),

  // Closing.
  forceCloseFee: goError("force closing a channel uses a pre-defined fee"),
  alreadyClosing: goError("channel shutdown already initiated"),
  alreadyForceClosed: goError("channel is already in the process of being force closed"),
  closeWithHtlcs: goError(
    (count: number) =>
      `cannot coop close channel with active htlcs (number of active htlcs: ${count}), bypass this check and initiate the coop close by setting no_wait=true`,
  ),
  invalidDeliveryAddress: wrappingError("invalid delivery address"),
  deliveryAddressNotFor: goError((network: string) => `delivery address is not for ${network}`),
  closeAddressMismatch: goError(
    (point: string) =>
      `cannot close channel ${point}: shutdown script does not match upfront shutdown script`,
  ),
  closeFeeOverMax: goError(
    (fee: bigint, max: bigint) =>
      `unable to process close msg: latest fee proposal exceeds max fee: ${bitcoins(fee)} > ${bitcoins(max)}`,
  ),
  closeFeeUnaffordable: goError(
    "unable to process close msg: unable to sign new co op close offer: initiator cannot afford proposed coop close fee",
  ),
  maxCloseFee: goError(
    (max: bigint, rate: bigint) =>
      `max_fee_per_vbyte (${max} sat/kw) is less than the required fee rate (${rate} sat/kw)`,
  ),
  abandonUnconfirmed: goError("AbandonChannel RPC call only available in dev builds"),
  noCloseSummary: goError("unable to find closed channel summary"),
  notShimFunded: goError(
    (point: string) => `channel ${point} is not externally funded or not pending`,
  ),

  // Policies.
  unknownScope: goError("unknown scope: <nil>"),
  twoFeeRates: codedError(
    "INVALID_ARGUMENT",
    "cannot set both FeeRate and FeeRatePpm at the same time",
  ),
  feeRateTooSmall: goError(
    (rate: string) => `fee rate of ${rate} is too small, min fee rate is 1e-06`,
  ),
  timeLockDeltaTooBig: goError(
    (delta: number, max: number) =>
      `time lock delta of ${delta} is too big, maximum supported is ${max}`,
  ),
  timeLockDeltaOverExpiry: goError(
    (delta: number, max: number) => `time lock delta of ${delta} exceeds max-cltv-expiry of ${max}`,
  ),
  positiveInboundBase: goError(
    (msat: number) => `positive values for inbound base fee msat are not supported: ${msat}`,
  ),
  positiveInboundRate: goError(
    (ppm: number) => `positive values for inbound fee rate ppm are not supported: ${ppm}`,
  ),
  policyMinHtlc: goError(
    (msat: bigint, min: bigint) =>
      `min htlc amount of ${msat} mSAT is below min htlc parameter of ${min} mSAT`,
  ),
  policyMaxHtlc: goError(
    (msat: bigint, max: bigint) =>
      `max htlc size of ${msat} mSAT is above max pending amount of ${max} mSAT`,
  ),
  policyHtlcRange: goError(
    (min: bigint, max: bigint) => `min_htlc ${min} mSAT greater than max_htlc ${max} mSAT`,
  ),

  // Backups.
  noBackup: goError("either a Single or Multi channel backup must be specified"),
  twoBackups: goError("either a Single or Multi channel backup must be specified, but not both"),
  severalSingles: goError("only one Single is accepted at a time"),
  invalidSingleBackup: wrappingError("invalid single channel backup"),
  invalidMultiBackup: wrappingError("invalid multi channel backup"),
  unpackSingles: wrappingError("unable to unpack single backups"),
  unpackMulti: wrappingError("unable to unpack chan backup"),
  backupTooShort: goError((min: number) => `payload size too small, must be at least ${min} bytes`),
  foreignBackup: goError("chacha20poly1305: message authentication failed"),

  // The node's announcement.
  announcementUnchanged: goError("unable to detect any new values to update the node announcement"),
  announcedColor: goError(
    "unable to parse color: color must be specified using a hexadecimal value in the form #RRGGBB",
  ),
  aliasCharacter: goError(
    (character: string) =>
      `invalid alias value: invalid node alias: disallowed Unicode character ${character}`,
  ),
  unmarkedPolicyField: codedError(
    "INVALID_ARGUMENT",
    (field: string) => `${field} set but not marked in partial_update`,
  ),
  announcedAlias: goError(
    (bytes: number, max: number) =>
      `invalid alias value: alias too large: max is ${max}, got ${bytes}`,
  ),
  announcedFeatures: wrappingError("error trying to update node features"),
  featureAlreadySet: goError(
    (bit: string) => `invalid add action for bit ${bit}, bit is already set`,
  ),
  featureAlreadyUnset: goError(
    (bit: string) => `invalid remove action for bit ${bit}, bit is already unset`,
  ),
  featureAction: goError(
    (action: string, bit: string) => `invalid update action (${action}) for bit ${bit}`,
  ),
  newAnnouncement: wrappingError("unable to generate new node announcement"),
  featurePair: goError("feature pair exists"),
  standardFeature: goError(
    (verb: string, bit: number, name: string) =>
      `can't ${verb} feature bit ${bit} (${name}): feature is used in standard protocol set`,
  ),
  announcedAddresses: wrappingError("error trying to update node addresses"),
  unresolvedAddress: goError(
    (address: string, reason: string) => `unable to resolve address ${address}: ${reason}`,
  ),
  addressAddedAndRemoved: goError(
    (address: string) => `invalid updates for removing AND adding ${address}`,
  ),
} as const;
