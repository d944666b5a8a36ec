/**
 * bitcoind's JSON-RPC for a lab's simulated chain.
 *
 * @example
 * await using server = await startBitcoind({ ledger, port: 0, user: "me", password: "secret" });
 * @module
 */

export { type BitcoindOptions, type BitcoindServer, startBitcoind } from "./server.ts";
