import { bitcoins } from "./channel-errors.ts";
import { goError, wrappingError } from "./error-definition.ts";

/** lnd's errors about the on-chain wallet. From the source of v0.21. */
export const coinErrors = {
  // Spending.
  invalidOutpoints: goError("can't create outpoints cannot create chainhash"),
  hashStringTooLong: goError("max hash string length is 64 bytes"),
  addressNotFor: goError((network: string) => `address is not for ${network}`),
  sweepCoinUnknown: goError(
    (point: string) =>
      `unable to fetch+lock wallet utxos: unknown utxo: NewSubMap: missing key ${point}`,
  ),
  sweepInputsTooSmall: goError(
    (inputs: string, outputs: string) =>
      `insufficient input to create sweep tx: input_sum=${inputs}, output_sum=${outputs}`,
  ),
  twoByteRates: goError("either SatPerByte or SatPerVByte should be set, but not both"),
  feePreferenceConflict: goError("fee preference conflict"),
  negativeMinConfs: goError("minimum number of confirmations must be a non-negative number"),
  unconfirmedAndMinConfs: goError("SpendUnconfirmed set to true with MinConfs > 0"),
  unconfirmedOnlyAndConfs: goError(
    "min_confs and max_confs must be zero if unconfirmed_only is true",
  ),
  labelTooLong: goError(
    (bytes: number, max: number) => `label length: ${bytes} exceeds limit of ${max}`,
  ),
  noOutpoint: goError("empty outpoint provided"),
  noOutpointTxid: goError("TxidBytes and TxidStr are both unspecified"),
  duplicateOutpoints: goError("selected outpoints contain duplicate values"),
  coinNotEligible: wrappingError("selected outpoint not eligible for spending"),
  reserveInvalidated: goError(
    "reserved wallet balance invalidated: transaction would leave insufficient funds for fee bumping anchor channel closings (see debug log for details)",
  ),
  outputsOverReserve: goError(
    "the outputs to be sent would leave insufficient reserves for anchor channels in the wallet",
  ),
  coinsToPubkey: goError("cannot send coins to pubkeys"),
  noOutputsToCreate: goError("must specify at least one output to create"),
  nothingToPublish: goError("must provide a transaction to publish"),
  doubleSpend: goError("transaction rejected: output already spent"),
  inputsBelowOutputs: goError("bad txns in belowout"),
  notFinal: goError("non final"),
  sequenceLocked: goError("non BIP68 final"),
  dustRejected: goError("dust"),
  mempoolChainTooLong: goError("too long mempool chain"),
  sweepUnpublished: wrappingError("unable to broadcast sweep transaction"),
  batchUnpublished: wrappingError("error publishing final batch transaction"),
  insufficientFee: goError("insufficient fee"),
  invalidSignature: goError(
    (input: string, spent: string) =>
      `undefined: failed to validate input ${input} which references output ${spent}`,
  ),
  psbtAddress: goError(
    (address: string, network: string, reason: string) =>
      `error parsing address ${address} for network ${network}: ${reason}`,
  ),
  noTxid: goError("must provide a transaction hash"),
  transactionNotFound: goError((txid: string) => `can not find transaction: txid ${txid}`),
  labelUnknownTransaction: goError("cannot label transaction not known to wallet"),
  undecodableAddress: goError((reason: string) => `unable to decode address: ${reason}`),
  signOnWrongNetwork: goError(
    (address: string) => `encoded address is for the wrong network ${address}`,
  ),
  // The space is missing in lnd too.
  verifyOnWrongNetwork: goError(
    (address: string) => `encoded address is forthe wrong network ${address}`,
  ),
  signatureNotBase64: goError(
    (reason: string) => `malformed base64 encoding of the signature: ${reason}`,
  ),
  compactSignatureSize: goError(
    (size: number) =>
      `unable to recover public key from compact signature: malformed signature: wrong size: ${size} != 65`,
  ),
  addressNotInWallet: goError(
    (address: string) =>
      `address could not be found in the wallet database: unable to find key for addr ${address}`,
  ),
  noNotifierScript: goError("an output script must be provided"),
  noHeightHint: goError("a height hint greater than 0 must be provided"),
  reservedLockId: goError("reserved id cannot be used"),
  unlockNotAllowed: goError("output unlock not alowed"),
  confirmationCount: goError(
    (max: number) => `number of confirmations must be between 1 and ${max}`,
  ),

  // Partially signed transactions.
  psbtMagic: goError("Invalid Psbt due to incorrect magic bytes"),
  psbtFormat: goError("Invalid PSBT serialization format"),
  psbtFunds: wrappingError("wallet couldn't fund PSBT"),
  psbtWithoutCoins: wrappingError("wallet couldn't fund PSBT: error creating funding TX"),
  psbtEmpty: goError("PSBT packet must contain at least one input or output"),
  psbtCoinSelection: wrappingError("error selecting coins"),
  noTemplateOutputs: goError("no outputs specified in template"),
  changeIndexRange: goError((index: number) => `change output index out of range: ${index}`),
  noChangeOutput: goError("unknown change output type"),
  inputNotLocked: goError((point: string) => `input ${point} is not locked`),
  inputWeightUnknown: goError("error estimating input weight: input doesn't specify any UTXO info"),
  feeRatioRange: goError(
    (ratio: string) => `maxFeeRatio must be between 0.00 and 1.00 got ${ratio}`,
  ),
  feeOverRatio: goError(
    (fee: bigint, max: bigint, total: bigint, ratio: string) =>
      `fee ${bitcoins(fee)} exceeds max fee (${bitcoins(max)}) on total output value ${bitcoins(total)} with max fee ratio of ${ratio}`,
  ),
  inputWithoutUtxo: goError(
    (index: number) => `input (index=${index}) doesn't specify any UTXO info`,
  ),
  psbtUnsigned: wrappingError("error signing PSBT"),
  psbtComplete: goError("PSBT is already fully signed"),

  // Fee bumps.
  twoBumpRates: goError("either SatPerByte or SatPerVbyte should be set, but not both"),
  bumpRateAndTarget: goError(
    "either TargetConf or SatPerVbyte should be set, to specify the starting fee rate of the fee function",
  ),
  forceAndImmediate: goError("either Force or Immediate should be set, but not both"),
  deadlineWithoutBudget: goError("budget must be set if deadline-delta is set"),
  noChanPoint: goError("no chan_point provided"),
  bumpWithoutAnchors: goError("not able to bump the fee of a non-anchor channel"),
  noPendingAnchors: goError("unable to find pending anchor outputs"),
  bumpConfirmed: goError("unable to bump fee of a confirmed transaction"),

  // Imports.
  invalidInternalKey: wrappingError("error parsing internal key"),
  noRevealedLeaf: goError("missing revealed leaf"),
  inclusionProofLength: goError(
    (rest: number) => `invalid inclusion proof length, expected multiple of 32, got ${rest}`,
  ),
  invalidTapscript: goError("invalid script"),
  scriptImported: goError(
    (key: string) =>
      `error importing script into wallet: address for script hash/key ${key} already exists`,
  ),
} as const;
