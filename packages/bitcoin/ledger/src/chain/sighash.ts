import { Transaction } from "@scure/btc-signer";

/** Computes a transaction's signature hashes of BIP 143 and BIP 341. */
export type Sighasher = Pick<
  Transaction,
  "inputsLength" | "preimageWitnessV0" | "preimageWitnessV1"
>;

/** Also computes the signature hashes of inputs without a witness. */
export interface FullSighasher extends Sighasher {
  preimageLegacy(index: number, script: Uint8Array, hashType: number): Uint8Array;
}

/** Parses any transaction, including a non-standard one. Throws if the bytes are invalid. */
export function sighasherOf(raw: Uint8Array): FullSighasher {
  // The library declares `preimageLegacy` private, and has no other way to get that hash.
  return Transaction.fromRaw(raw, {
    allowUnknownOutputs: true,
    allowUnknownVersion: true,
    disableScriptCheck: true,
  }) as unknown as FullSighasher;
}
