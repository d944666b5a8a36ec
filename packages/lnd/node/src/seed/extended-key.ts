import { HARDENED_OFFSET, HDKey } from "@scure/bip32";
import { hmacSha512, publicKeyOf } from "#crypto";

/** The order of secp256k1's group. */
const curveOrder = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

/** One step of a derivation path, such as `84'`. */
export interface PathStep {
  readonly number: number;
  readonly isHardened?: boolean;
  /** Whether to drop leading zero bytes of the parent key, as lnd does at one step. */
  readonly isUnpadded?: boolean;
}

/** A BIP 32 extended public key. Declared here so that the package's types need no @scure/bip32. */
export interface ExtendedPublicKey {
  readonly publicKey: Uint8Array | null;
  readonly chainCode: Uint8Array | null;
  readonly depth: number;
  readonly index: number;
  readonly fingerprint: number;
  readonly parentFingerprint: number;
  deriveChild(index: number): ExtendedPublicKey;
}

/**
 * A BIP 32 extended private key. Its public key is computed lazily, because that is slow and
 * hardened derivation does not need it.
 */
export class ExtendedKey {
  readonly privateKey: Buffer;
  readonly #chainCode: Buffer;
  readonly #parent: ExtendedKey | undefined;
  readonly #index: number;
  #publicKey: Buffer | undefined;
  #public: ExtendedPublicKey | undefined;

  private constructor(hmac: Buffer, number: bigint, parent?: ExtendedKey, index = 0) {
    this.privateKey = Buffer.from(number.toString(16).padStart(64, "0"), "hex");
    this.#chainCode = hmac.subarray(32);
    this.#parent = parent;
    this.#index = index;
  }

  static fromSeed(seed: Uint8Array): ExtendedKey {
    const hmac = hmacSha512(Buffer.from("Bitcoin seed"), seed);
    return new ExtendedKey(hmac, toBigInt(hmac.subarray(0, 32)));
  }

  /** The compressed public key, 33 bytes. */
  get publicKey(): Buffer {
    this.#publicKey ??= publicKeyOf(this.privateKey);
    return this.#publicKey;
  }

  derive({ number, isHardened = false, isUnpadded = false }: PathStep): ExtendedKey {
    const index = isHardened ? number + HARDENED_OFFSET : number;
    const hmacInput = Buffer.alloc(37);
    if (isHardened) {
      const zeros = isUnpadded ? this.privateKey.findIndex((byte) => byte !== 0) : 0;
      hmacInput.set(this.privateKey.subarray(zeros), 1);
    } else hmacInput.set(this.publicKey);
    hmacInput.writeUInt32BE(index, 33);
    const hmac = hmacSha512(this.#chainCode, hmacInput);
    const sum = (toBigInt(hmac.subarray(0, 32)) + toBigInt(this.privateKey)) % curveOrder;
    return new ExtendedKey(hmac, sum, this, index);
  }

  /** Returns the extended public key (xpub). */
  toPublic(): ExtendedPublicKey {
    const parent = this.#parent?.toPublic();
    this.#public ??= new HDKey({
      publicKey: this.publicKey,
      chainCode: this.#chainCode,
      depth: parent === undefined ? 0 : parent.depth + 1,
      index: this.#index,
      parentFingerprint: parent?.fingerprint ?? 0,
    });
    return this.#public;
  }
}

function toBigInt(bytes: Uint8Array): bigint {
  return BigInt(`0x${Buffer.from(bytes).toString("hex")}`);
}
