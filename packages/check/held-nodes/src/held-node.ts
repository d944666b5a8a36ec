import type { HeldState } from "@leaderlab/check-model";

/** A node's ports on 127.0.0.1. */
export interface HeldPorts {
  readonly rest: number;
  readonly rpc: number;
}

/** A simulated node that is held (kept) in one state, on real ports of 127.0.0.1. */
export interface HeldNode {
  readonly state: HeldState;
  readonly ports: HeldPorts;
  /**
   * Variants of this state, each on its own ports. The `garbage` state has two: a server that sends
   * random bytes, and a server for an unrelated web page. Empty for other states.
   */
  readonly guises: readonly { readonly name: string; readonly ports: HeldPorts }[];
  /** lnd's directory, with `tls.cert` and, if there is a wallet, the macaroons for regtest. */
  readonly lndDir: string;
  readonly certificatePath: string;
  /** The path of the admin macaroon, which only exists if there is a wallet. */
  readonly macaroonPath: string;
}

/** A held node that can be moved to another state, and released. */
export interface HeldNodeSlot extends HeldNode {
  /**
   * Moves the node to another state on the same ports. If a running lnd could make that transition,
   * such as from RPC_ACTIVE to SERVER_ACTIVE, or to `stopped-leader` and back, connections stay
   * open and streams report it. Any other transition restarts the node.
   */
  moveTo(state: HeldState): Promise<void>;
  /** Stops the node. Resolves once its connections are closed and its ports are free. */
  release(): Promise<void>;
}
