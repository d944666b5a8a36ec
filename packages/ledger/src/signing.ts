/** What lnd's signer needs. Kept out of the index: its types name a library that users do not install. */

export * as musig2 from "@scure/btc-signer/musig2.js";
export { type Sighasher, sighasherOf } from "./chain/sighash.ts";
