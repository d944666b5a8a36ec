import { bitcoins } from "./channel-errors.ts";
import { codedError, goError, wrappingError } from "./error-definition.ts";

/** The prefix of the wallet's errors for a transaction that the mempool rejects. */
export const mempoolPrefix = "tx rejected by mempool: ";

/** lnd's errors about the on-chain wallet. */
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
  satPerByteRemoved: codedError(
    "INVALID_ARGUMENT",
    "sat_per_byte is no longer supported, use sat_per_vbyte instead",
  ),
  feeRateTooLarge: goError(
    (satPerKvb: bigint) =>
      `fee rate too large: fee rate of ${satPerKvb}.000 sat/kvb is too high, max sane fee rate is 1000000.000 sat/kvb`,
  ),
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
  coinUnknown: goError((_point: string) => "unknown output"),
  coinUnconfirmed: goError((_point: string) => "utxo not eligible to spend"),
  coinNotEligible: wrappingError("utxo not eligible to spend"),
  noFeeRate: goError("missing fee rate"),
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
  inputsBelowOutputs: goError(`${mempoolPrefix}bad txns in belowout`),
  notFinal: goError(`${mempoolPrefix}non final`),
  sequenceLocked: goError(`${mempoolPrefix}non BIP68 final`),
  dustRejected: goError(`${mempoolPrefix}dust`),
  spendsConflict: goError(`${mempoolPrefix}bad txns spends conflicting tx`),
  tooManyReplacements: goError(`${mempoolPrefix}too many potential replacements`),
  replacementAddsUnconfirmed: goError(`${mempoolPrefix}replacement adds unconfirmed`),
  mempoolChainTooLong: goError(`${mempoolPrefix}too long mempool chain`),
  sweepUnpublished: wrappingError("unable to broadcast sweep transaction"),
  batchUnpublished: wrappingError("error publishing final batch transaction"),
  insufficientFee: goError(`${mempoolPrefix}insufficient fee`),
  invalidSignature: goError(
    (input: string, spent: string) =>
      `${mempoolPrefix}undefined: failed to validate input ${input} which references output ${spent}`,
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
      `address could not be found in the wallet database: address not found: addr=${address}`,
  ),
  noNotifierScript: goError("an output script must be provided"),
  unsupportedScriptType: goError("unsupported script type"),
  taprootSpendWithoutOutpoint: goError("cannot register witness v1 spend request without outpoint"),
  noHeightHint: goError("a height hint greater than 0 must be provided"),
  leaseLifetimeConflict: goError("no-expiry cannot be combined with a duration"),
  spendConfsRemoved: goError(
    "release_after_spend_confs and input_release_after_spend_confs are no longer supported; use no_expiry or input_lease_no_expiry",
  ),
  /** `leases` is "no-expiry" or, in 0.21, "confirmation-controlled". */
  lockIdRequired: goError((leases: string) => `custom lock ID required for ${leases} input leases`),
  zeroLockId: goError(
    (leases: string) => `custom lock ID must not be all zeros for ${leases} input leases`,
  ),
  reservedCustomLockId: goError(
    (leases: string) => `reserved custom lock ID cannot be used for ${leases} input leases`,
  ),
  leasedCoinUnknown: goError("unknown output: lease output: unknown output"),
  releasedCoinUnknown: goError("unknown output: unknown output"),
  reservedLockId: goError("reserved id cannot be used"),
  unlockNotAllowed: goError("output unlock not alowed: output unlock not allowed"),
  confirmationCount: goError(
    (max: number) => `number of confirmations must be between 1 and ${max}`,
  ),

  // Partially signed transactions.
  psbtMagic: goError("Invalid Psbt due to incorrect magic bytes"),
  psbtFormat: goError("Invalid PSBT serialization format"),
  psbtFunds: wrappingError("wallet couldn't fund PSBT"),
  psbtWithoutCoins: wrappingError("wallet couldn't fund PSBT: error creating funding TX"),
  psbtInputsTooSmall: wrappingError(
    "wallet couldn't fund PSBT: could not add change address to database: fee estimation not successful",
  ),
  psbtEmpty: goError("psbt packet has no outputs"),
  psbtInputTwice: goError(
    (first: number, second: number, point: string) =>
      `duplicate psbt input outpoint: inputs ${first} and ${second} spend ${point}`,
  ),
  psbtInputUnsigned: goError(
    (index: number) =>
      `input ${index}: psbt input needs an existing signature: signing key does not satisfy the psbt input: derivation key is not the wallet's key at its path`,
  ),
  psbtCoinSelection: wrappingError("error selecting coins"),
  noTemplateOutputs: goError("no outputs specified in template"),
  changeIndexRange: goError((index: number) => `change output index out of range: ${index}`),
  noChangeOutput: goError("unknown change output type"),
  inputNotLocked: goError((point: string) => `input ${point} is not locked`),
  inputWeightUnknown: goError("error estimating input weight: input doesn't specify any UTXO info"),
  feeRatioRange: goError(
    (ratio: string) => `maxFeeRatio must be between 0.00 and 5.00, got ${ratio}`,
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
  bumpRateAndTarget: goError(
    "either TargetConf or SatPerVbyte should be set, to specify the starting fee rate of the fee function",
  ),
  forceAndImmediate: goError("either Force or Immediate should be set, but not both"),
  deadlineWithoutBudget: goError("budget must be set if deadline-delta is set"),
  noChanPoint: goError("no chan_point provided"),
  bumpWithoutAnchors: goError("not able to bump the fee of a non-anchor channel"),
  noPendingAnchors: goError("unable to find pending anchor outputs"),
  bumpConfirmed: goError("unable to bump fee of a confirmed transaction"),

  // Accounts.
  accountUnconfirmed: goError(
    "XCreateAccount is experimental: funds in a created account are NOT rediscovered by a seed-only restore. Set i_know_what_i_am_doing to proceed, having recorded the account's key scope and index",
  ),
  nestedAccount: goError(
    "address type NESTED_WITNESS_PUBKEY_HASH cannot be created; use HYBRID_NESTED_WITNESS_PUBKEY_HASH, which is what a wallet-derived account of this key scope provides",
  ),
  accountType: goError((type: string) => `unhandled address type ${type}`),
  accountNotInScope: goError(
    (name: string, purpose: number) =>
      `account not found: get account: account "${name}" in scope ${purpose}/0: account not found`,
  ),
  importedAddresses: goError("addresses cannot be generated for the default imported account"),
  noAccountName: goError("account name is required"),
  reservedAccountName: goError((name: string) => `account name ${name} is reserved by the wallet`),
  accountExists: goError((name: string) => `account ${name} already exists`),
  accountInOtherScope: goError(
    (name: string, actual: number, requested: number) =>
      `account ${name} exists under key scope m/${actual}'/0', not m/${requested}'/0'; request the address type belonging to that scope instead`,
  ),
  customAccountChange: goError("couldn't select a custom change type for custom accounts"),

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
