/** Mirrors: Bitcoin Core ScriptErrorString. */
const texts = {
  evalFalse: "Script evaluated without error but finished with a false/empty top stack element",
  verify: "Script failed an OP_VERIFY operation",
  equalVerify: "Script failed an OP_EQUALVERIFY operation",
  numEqualVerify: "Script failed an OP_NUMEQUALVERIFY operation",
  checkSigVerify: "Script failed an OP_CHECKSIGVERIFY operation",
  checkMultisigVerify: "Script failed an OP_CHECKMULTISIGVERIFY operation",
  scriptSize: "Script is too big",
  pushSize: "Push value size limit exceeded",
  opCount: "Operation limit exceeded",
  stackSize: "Stack size limit exceeded",
  sigCount: "Signature count negative or greater than pubkey count",
  pubkeyCount: "Pubkey count negative or limit exceeded",
  badOpcode: "Opcode missing or not understood",
  stack: "Operation not valid with the current stack size",
  altStack: "Operation not valid with the current altstack size",
  opReturn: "OP_RETURN was encountered",
  conditional: "Invalid OP_IF construction",
  negativeLockTime: "Negative locktime",
  lockTime: "Locktime requirement not satisfied",
  hashType: "Signature hash type missing or not understood",
  der: "Non-canonical DER signature",
  highS: "Non-canonical signature: S value is unnecessarily high",
  minimalData: "Data push larger than necessary",
  number: "unknown error",
  pushOnly: "Only push operators allowed in signatures",
  nullDummy: "Dummy CHECKMULTISIG argument must be zero",
  minimalIf: "OP_IF/NOTIF argument must be minimal",
  tapscriptMinimalIf: "OP_IF/NOTIF argument must be minimal in tapscript",
  nullFail: "Signature must be zero for failed CHECK(MULTI)SIG operation",
  pubkeyType: "Public key is neither compressed or uncompressed",
  upgradablePubkey: "Public key version reserved for soft-fork upgrades",
  upgradableWitness: "Witness version reserved for soft-fork upgrades",
  upgradableTaproot: "Taproot version reserved for soft-fork upgrades",
  cleanStack: "Stack size must be exactly one after execution",
  witnessLength: "Witness program has incorrect length",
  witnessEmpty: "Witness program was passed an empty witness",
  witnessMismatch: "Witness program hash mismatch",
  witnessMalleated: "Witness requires empty scriptSig",
  witnessMalleatedP2sh: "Witness requires only-redeemscript scriptSig",
  witnessUnexpected: "Witness provided for non-witness script",
  witnessPubkeyType: "Using non-compressed keys in segwit",
  schnorrSize: "Invalid Schnorr signature size",
  schnorrHashType: "Invalid Schnorr signature hash type",
  schnorr: "Invalid Schnorr signature",
  controlSize: "Invalid Taproot control block size",
  validationWeight: "Too much signature validation relative to witness weight",
  tapscriptMultisig: "OP_CHECKMULTISIG(VERIFY) is not available in tapscript",
} as const;

/** The reasons for which a script fails. */
export type ScriptFailure = keyof typeof texts;

/** A script that fails, or that cannot be verified. */
export class ScriptError extends Error {
  override readonly name = "ScriptError";
  /** Whether the message names a feature that is not simulated, so that the spend may be valid. */
  readonly isUnsupported: boolean;

  constructor(reason: ScriptFailure | { readonly unsupported: string }) {
    super(typeof reason === "string" ? texts[reason] : reason.unsupported);
    this.isUnsupported = typeof reason !== "string";
  }
}

/** Throws a ScriptError unless the condition holds. */
export function ensure(condition: unknown, reason: ScriptFailure): asserts condition {
  if (!condition) throw new ScriptError(reason);
}
