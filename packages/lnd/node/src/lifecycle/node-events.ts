import type { WalletState } from "../state/wallet-state.ts";

/** The events in a node's life cycle. */
export type NodeEvent =
  /** The node has a lease and is waiting for older candidates to leave. */
  | { readonly kind: "campaigning"; readonly leaseId: bigint }
  | { readonly kind: "elected"; readonly leaseId: bigint }
  | { readonly kind: "state"; readonly state: WalletState }
  /** The node committed a write to its database. */
  | { readonly kind: "committed" }
  /** The database refused the node, because another one has opened it since. */
  | { readonly kind: "fenced" }
  /** The node has opened a database on which the real lnd would behave as `message` says. */
  | { readonly kind: "notSimulated"; readonly message: string }
  /** The node is about to resign voluntarily. */
  | { readonly kind: "resigning" }
  | { readonly kind: "resigned" }
  /** The health check could not confirm that the node is still the leader. */
  | { readonly kind: "leadershipLost" }
  | { readonly kind: "exited"; readonly exit: NodeExit };

/** How a node's process exited. */
export interface NodeExit {
  /**
   * The exit code: 0 after a requested stop, 1 after an error, 2 after a panic, and 137 after a kill.
   * A failed health check gives 10 for the chain backend and 15 for the leader, or 0 before lnd 0.22.
   */
  readonly code: number;
  /** The fatal error that lnd prints to stderr. Absent after a graceful shutdown. */
  readonly message?: string;
}
