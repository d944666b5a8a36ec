/**
 * Signing primitives for lnd's Signer service. They are kept out of the main entry point, because
 * their types refer to a library that users do not install.
 */

export * as musig2 from "@scure/btc-signer/musig2.js";
export { type Sighasher, sighasherOf } from "./chain/sighash.ts";
