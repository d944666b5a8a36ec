import type { musig2 } from "@leaderlab/ledger/signing";
import { LndError } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import type { MusigKeys } from "./musig-keys.ts";

/** One signer's MuSig2 session: collect nonces, sign once, then collect partial signatures. */
export class MusigSession {
  readonly id: Buffer;
  readonly publicNonce: Buffer;
  readonly #keys: MusigKeys;
  readonly #secret: Uint8Array;
  readonly #secretNonce: Uint8Array;
  readonly #partials: Uint8Array[] = [];
  #nonces: Uint8Array[];
  #combinedNonce: Uint8Array | undefined;
  #signingState: { readonly digest: Buffer; readonly session: musig2.Session } | undefined;

  constructor(keys: MusigKeys, secret: Uint8Array, secretNonce: Uint8Array) {
    const publicKey = secp256k1.getPublicKey(secret);
    if (!keys.signers.some((key) => key.equals(publicKey))) throw new LndError("musigForeignKey");
    this.#keys = keys;
    this.#secret = secret;
    // Copy the nonce, because signing zeroes it and must not modify the client's request.
    this.#secretNonce = Uint8Array.from(secretNonce);
    const halves = [secretNonce.subarray(0, 32), secretNonce.subarray(32, 64)];
    this.publicNonce = Buffer.concat(halves.map((half) => secp256k1.getPublicKey(half)));
    this.#nonces = [this.publicNonce];
    this.id = sha256(Buffer.concat([keys.combinedKey, this.publicNonce]));
  }

  /** Undefined until all nonces are known. */
  get combinedNonce(): Uint8Array | undefined {
    return this.#combinedNonce;
  }

  /** Adds public nonces, and returns whether all of them are now known. */
  addNonces(nonces: readonly Buffer[]): boolean {
    if (this.#combinedNonce !== undefined) throw new LndError("musigHasNonces");
    const missing = this.#keys.signers.length - this.#nonces.length;
    if (nonces.length > missing) throw new LndError("musigExtraNonces", missing, nonces.length);
    const allNonces = [...this.#nonces, ...nonces];
    if (nonces.length === missing)
      this.#combinedNonce = this.#keys.library.nonceAggregate(allNonces);
    this.#nonces = allNonces;
    return nonces.length === missing;
  }

  setCombinedNonce(nonce: Buffer): void {
    if (this.#combinedNonce !== undefined) throw new LndError("musigHasNonces");
    this.#combinedNonce = nonce;
  }

  /** Returns this signer's partial signature. */
  sign(digest: Buffer): Uint8Array {
    const { library, signers, tweaks, isXOnly } = this.#keys;
    if (this.#combinedNonce === undefined) {
      throw new LndError("musigFewNonces", this.#nonces.length, signers.length);
    }
    if (this.#signingState !== undefined) throw new LndError("musigNonceUsed");
    const session = new library.Session(this.#combinedNonce, signers, digest, tweaks, isXOnly);
    const partial = session.sign(this.#secretNonce, this.#secret);
    this.#signingState = { digest, session };
    this.#partials.push(partial);
    return partial;
  }

  /** Adds partial signatures, and returns the final signature once all are present. */
  addPartials(partials: readonly Buffer[]): Uint8Array | undefined {
    const { signers, combinedKey } = this.#keys;
    const missing = signers.length - this.#partials.length;
    if (partials.length > missing) throw new LndError("musigHasSignatures");
    this.#partials.push(...partials);
    if (partials.length < missing) return undefined;
    if (this.#signingState === undefined) throw new LndError("musigNotSigned");
    const signature = this.#signingState.session.partialSigAgg(this.#partials);
    if (schnorr.verify(signature, this.#signingState.digest, combinedKey.subarray(1)))
      return signature;
    throw new LndError("musigInvalidSignature");
  }
}
