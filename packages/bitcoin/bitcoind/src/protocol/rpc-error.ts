/** Mirrors: Bitcoin Core rpc/protocol.h. */
export const errorCodes = {
  invalidRequest: -32600,
  methodNotFound: -32601,
  parseError: -32700,
  misc: -1,
  type: -3,
  wallet: -4,
  invalidAddressOrKey: -5,
  insufficientFunds: -6,
  invalidParameter: -8,
  invalidLabel: -11,
  walletNotFound: -18,
  walletNotSpecified: -19,
  deserialization: -22,
  nodeAlreadyAdded: -23,
  nodeNotAdded: -24,
  verify: -25,
  verifyRejected: -26,
  alreadyInUtxoSet: -27,
  deprecated: -32,
  walletAlreadyLoaded: -35,
} as const;

/** An error that the client receives as `{ code, message }`. */
export class RpcError extends Error {
  override readonly name = "RpcError";
  readonly code: number;

  constructor(kind: keyof typeof errorCodes, message: string) {
    super(message);
    this.code = errorCodes[kind];
  }
}

/** Returns the error for an argument that bitcoind supports and the simulation does not. */
export function notSimulated(what: string): RpcError {
  return new RpcError("invalidParameter", `leaderlab does not simulate ${what}`);
}
