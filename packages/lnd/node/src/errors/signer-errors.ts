import { goError } from "./error-definition.ts";

const invalidTweak = "can't sign the hash: multiplicative tweak is not a valid non-zero scalar";

/** lnd wraps these errors twice. */
const combining = "error combining partial signature: ".repeat(2);

/** Errors of the Signer service. From the source of v0.21 unless noted. */
export const signerErrors = {
  /** Wraps an error as Go does: `error signing: nonce already used`. */
  inContext: goError((context: string, reason: string) => `${context}: ${reason}`),

  tagWithoutSchnorr: goError("tag can only be used when the Schnorr signature option is set"),
  tagBip340: goError("tag cannot have BIP0340 prefix"),
  tagSighash: goError("tag cannot be TapSighash"),
  tagAndDoubleHash: goError("double hash and tag can't be set at the same time"),
  schnorrKeyLength: goError(
    (length: number) => `bad pubkey byte string size (want 32, have ${length})`,
  ),
  keyNotCompressed: goError("pubkey must be serialized in compressed format if specified"),
  descriptorWithoutLocator: goError(
    "when setting key_desc the field key_desc.key_loc must also be set",
  ),
  keyAndIndex: goError("use either raw_key_bytes or key_index"),
  cannotDeriveKey: goError("unable to derive shared key: unable to derive private key"),

  signNoTransaction: goError("a transaction to sign MUST be passed in"),
  signNoDescriptors: goError("at least one SignDescs MUST be passed in"),
  prevOutputCount: goError("provided previous outputs doesn't match number of transaction inputs"),
  prevOutputsMissing: goError(
    "error signing taproot output, transaction input 0 is missing its previous outpoint information",
  ),
  unknownSignMethod: goError(
    (method: string) => `unable to unmarshal sign method: unknown RPC sign method <${method}>`,
  ),
  signMethodMismatch: goError(
    (method: string, script: string) =>
      `selected sign method ${method} is not compatible with given pk script ${script}`,
  ),
  witnessScriptMissing: goError(
    (method: string) => `witness script MUST be specified for ${method} method`,
  ),
  tapTweakGiven: goError("tap tweak must be empty for BIP0086 key spend"),
  tapTweakMissing: goError("tap tweak must be specified for key spend with root hash"),
  inputIndexRange: goError((index: number, count: number) => `idx ${index} but ${count} txins`),
  taprootSighashType: goError((type: number) => `invalid taproot sighash type: ${type}`),
  mulTweakWithoutSchnorr: goError(
    "multiplicative tweak can only be used when the Schnorr signature option is set",
  ),
  mulTweakLength: goError(invalidTweak),
  mulTweakRange: goError(
    (reason: "zero multiplier" | "tweak exceeds the curve order") =>
      `${invalidTweak}: invalid signing parameters: invalid key tweak: ${reason}`,
  ),
  familyWithoutAccount: goError(
    (context: string) => `${context}: account not found: account not in store`,
  ),
  notWalletOutput: goError("the passed output does not belong to the wallet"),
  /** Not in lnd, which does not check this. */
  signNoOutput: goError("sign_descs.output must be set"),

  musigVersion: goError(
    (version: string) =>
      `error parsing version: unknown MuSig2 version <${version}>, make sure your client software ` +
      "is up to date, the version field is mandatory for this release of lnd",
  ),
  musigNoLocator: goError("missing key_loc"),
  musigFewKeys: goError("need at least two signing public keys"),
  musigForeignKey: goError(
    "error creating signing context: error creating MuSig2 signing context: signing key is not found in key set",
  ),
  musigEmptyTweak: goError("error unmarshaling tweak options: tweak cannot be empty"),
  musigEmptyRoot: goError(
    "error unmarshaling tweak options: script root cannot be empty for non-keyspend",
  ),
  musigSize: goError(
    (what: string, got: number, wanted: number) =>
      `invalid ${what}, got ${got} but expected ${wanted}`,
  ),
  musigLength: goError(
    (what: string, got: number, wanted: number) =>
      `invalid ${what} length, got ${got} wanted ${wanted}`,
  ),
  musigLocalNonce: goError((got: number) => `local nonces must be 97 bytes, instead was ${got}`),
  musigManyNonces: goError(
    (got: number, max: number) =>
      `too many other signer public nonces, got ${got} but expected a maximum of ${max}`,
  ),
  musigNoNonces: goError(
    "error parsing other nonces: at least one other signer public nonce is required",
  ),
  musigNoSignatures: goError("at least one partial signature is required"),
  musigNoSession: goError((id: string) => `session with ID ${id} not found`),
  musigHasNonces: goError("already have all nonces"),
  musigExtraNonces: goError(
    (left: number, got: number) =>
      `only ${left} other nonces remaining but trying to register ${got} more`,
  ),
  musigFewNonces: goError(
    (got: number, wanted: number) => `only have ${got} of ${wanted} required nonces`,
  ),
  musigNoCombinedNonce: goError("error getting combined nonce: missing combined nonce"),
  musigNonceUsed: goError(`${"error signing with local key: ".repeat(2)}nonce already used`),
  musigHasSignatures: goError(`${combining}already have all sigs`),
  musigInvalidSignature: goError(`${combining}final signature is invalid`),
  /** This and the next are not in lnd. */
  musigNotSigned: goError("call MuSig2Sign before the last partial signature is added"),
  musigManySessions: goError(
    (max: number) => `${max} sessions are open; close some with MuSig2Cleanup`,
  ),
} as const;
