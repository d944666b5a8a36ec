/**
 * Simulated lnd nodes that run inside your process, alone or as a network with channels.
 *
 * @example
 * await using lnd = await startLnd();
 *
 * @module
 */

import * as standalone from "@leaderlab/cluster-core/standalone";
import { refuseIfReal } from "@leaderlab/lab-core/messages";

export { createLightningNetwork } from "@leaderlab/lnd-lightning";
export { OverrideError } from "@leaderlab/lnd-node";
export { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";

/**
 * Starts a simulated lnd with a new wallet on free ports, without leader election. Resolves when it
 * is serving or held. Rejects if a flag is invalid, and with the code `LAB_UNSUPPORTED` while
 * LEADERLAB_REAL is set.
 *
 * @example
 * await using lnd = await startLnd({ lndFlags: ["--alias=alice"] });
 * console.log(lnd.restUrl, lnd.macaroon);
 */
export async function startLnd(options?: standalone.LndOptions): Promise<standalone.Lnd> {
  refuseIfReal("startLnd");
  return standalone.startLnd(options);
}

/**
 * Starts simulated nodes that share a regtest chain and a Lightning network, funds them, and opens
 * their channels. If it rejects, nothing is left running. It rejects with the code
 * `LAB_UNSUPPORTED` while LEADERLAB_REAL is set.
 *
 * @example
 * await using network = await startNetwork({ nodes: ["alice", "bob", "carol"] });
 * const { restUrl, macaroon } = network.node("alice");
 */
export async function startNetwork(
  options?: standalone.StartNetworkOptions,
): Promise<standalone.Network> {
  refuseIfReal("startNetwork");
  return standalone.startNetwork(options);
}

// The types of their arguments and results.

export type { Lnd, LndOptions, Network, NetworkOptions } from "@leaderlab/cluster-core/standalone";
export type {
  ApiRefusal,
  ApiUsage,
  ApiUse,
  DecidePayment,
  LightningNetwork,
  MethodUsage,
  MissedEvent,
  OutgoingPayment,
  PaymentResult,
} from "@leaderlab/lnd-lightning";
export type { OverrideSettings, WalletState } from "@leaderlab/lnd-node";
export type {
  CallFilter,
  ChannelOrder,
  CollectedInvoice,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  LabCall,
  LndHistory,
  Payment,
  PaymentFailureReason,
  PayOptions,
  PeerStatus,
} from "@leaderlab/lnd-sim";
