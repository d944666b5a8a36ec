import type { WalletState } from "../state/wallet-state.ts";

/** The events of a node, in the terms of a timeline. */
export type NodeEvent =
  /** The node has a lease, puts its key, and waits for older ones. */
  | { readonly kind: "campaigning"; readonly leaseId: bigint }
  | { readonly kind: "elected"; readonly leaseId: bigint }
  | { readonly kind: "state"; readonly state: WalletState }
  /** The node changed something in its database. */
  | { readonly kind: "committed" }
  /** The node is about to resign voluntarily. */
  | { readonly kind: "resigning" }
  | { readonly kind: "resigned" }
  /** The health check could not confirm that the node still leads. */
  | { readonly kind: "leadershipLost" }
  | { readonly kind: "exited"; readonly exit: NodeExit };

/** The result of a node's process. */
export interface NodeExit {
  /** 0, 1, or 137 after a kill. */
  readonly code: number;
  /** lnd's last line on stderr; absent after a requested stop. */
  readonly message?: string;
}
