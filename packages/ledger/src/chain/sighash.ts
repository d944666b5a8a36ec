import { Transaction } from "@scure/btc-signer";

/** The hashes that signatures of a transaction's inputs commit to: BIP 143 and BIP 341. */
export type Sighasher = Pick<
  Transaction,
  "inputsLength" | "preimageWitnessV0" | "preimageWitnessV1"
>;

/** Parses any transaction, including a non-standard one. Throws an Error for bytes that are not a transaction. */
export function sighasherOf(raw: Uint8Array): Sighasher {
  return Transaction.fromRaw(raw, {
    allowUnknownOutputs: true,
    allowUnknownVersion: true,
    disableScriptCheck: true,
  });
}
