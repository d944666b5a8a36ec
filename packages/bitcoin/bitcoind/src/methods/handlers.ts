import type { Ledger } from "@leaderlab/ledger";
import type { Arguments } from "../protocol/arguments.ts";
import type { MethodName } from "../protocol/signatures.ts";
import type { Wallets } from "../wallet/wallets.ts";

/** The state of a bitcoind, and the wallet that a request names. */
export interface CallContext {
  /** Called with the name of each method, before it runs. */
  readonly onCall?: ((method: string) => void) | undefined;
  readonly ledger: Ledger;
  readonly wallets: Wallets;
  /** The addresses given to `addnode`. */
  readonly addedNodes: Set<string>;
  /** The NAME in a path `/wallet/NAME`. */
  readonly walletName: string | undefined;
}

/** A handler for each method. It returns the result, or throws an RpcError. */
export type Handlers = {
  readonly [M in MethodName]: (args: Arguments<M>, context: CallContext) => unknown;
};
