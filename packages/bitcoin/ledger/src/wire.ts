/** Bitcoin's serialization formats, for a client that needs no ledger. */

export { addressToScript } from "./chain/address-codec.ts";
export { decodeBlock } from "./chain/decode-block.ts";
export { createPsbt } from "./chain/psbt.ts";
export { readTransaction } from "./chain/transaction.ts";
