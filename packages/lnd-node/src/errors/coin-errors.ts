import { bitcoins } from "./channel-errors.ts";
import { goError, wrappingError } from "./error-definition.ts";

/** lnd's errors about the on-chain wallet. From the source of v0.21. */
export const coinErrors = {
  // Spending.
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
  foreignOutput: goError("the passed output doesn't belong to the wallet"),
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
