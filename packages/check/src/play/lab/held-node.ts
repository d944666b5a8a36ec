import type { HeldState } from "../../model/check-report.ts";

/** A node's addresses; both on 127.0.0.1. */
export interface HeldPorts {
  readonly rest: number;
  readonly rpc: number;
}

/** A node held in one state, on real ports of 127.0.0.1. */
export interface HeldNode {
  readonly state: HeldState;
  readonly ports: HeldPorts;
  /**
   * Other variants of this state, by name: a port with garbage has one in plain bytes and one as HTTP. Empty for most.
   */
  readonly guises: readonly { readonly name: string; readonly ports: HeldPorts }[];
  /** lnd's folder, with `tls.cert` and, where there is a wallet, its macaroons. The network is regtest. */
  readonly lndDir: string;
  readonly certificatePath: string;
  /** The admin macaroon's file; it does not exist without a wallet. */
  readonly macaroonPath: string;
}

/** A held node that can be moved to another state, and released. */
export interface HeldNodeSlot extends HeldNode {
  /**
   * Holds another state at the same ports. Where a running lnd could get there on its own, for example from RPC_ACTIVE
   * to SERVER_ACTIVE or, with SIGSTOP and SIGCONT, to `stopped-leader` and back, connections stay open and streams
   * report it. Any other move is a restart.
   */
  moveTo(state: HeldState): Promise<void>;
  /** @deprecated Use `moveTo`. */
  turn(state: HeldState): Promise<void>;
  /** Its ports are free and its connections cut when this resolves. */
  release(): Promise<void>;
}
