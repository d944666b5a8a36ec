import { Transaction } from "@scure/btc-signer";

/** Computes a transaction's signature hashes, as defined in BIP 143 and BIP 341. */
export type Sighasher = Pick<
  Transaction,
  "inputsLength" | "preimageWitnessV0" | "preimageWitnessV1"
>;

/** Parses any transaction, including a non-standard one. Throws if the bytes are invalid. */
export function sighasherOf(raw: Uint8Array): Sighasher {
  return Transaction.fromRaw(raw, {
    allowUnknownOutputs: true,
    allowUnknownVersion: true,
    disableScriptCheck: true,
  });
}
