import type { Channel, Ledger, OpenOrder, Transaction, TxOutput } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { fundingLabel } from "../onchain/describe-transaction.ts";

/** A channel that both sides have agreed on, but that is not funded yet. */
export interface Agreement {
  readonly terms: Omit<OpenOrder, "fund">;
  /** The output that the funding transaction must have. */
  readonly output: TxOutput;
  /** Whether the wallet must keep an anchor reserve for the channel. */
  readonly needsReserve: boolean;
}

/** Throws an `LndError` unless the two sides are connected. */
export function checkPeerOnline(
  ledger: Ledger,
  { funder, fundee }: Pick<OpenOrder, "funder" | "fundee">,
): void {
  if (!ledger.peers.has(funder, fundee)) throw new LndError("peerNotOnline", fundee);
}

/**
 * Adds a negotiated channel to the ledger as pending. Publishes its funding transaction, unless
 * `isWithheld` is set because the caller will publish it.
 */
export function fundChannel(
  ledger: Ledger,
  { terms }: Agreement,
  transaction: Transaction,
  isWithheld = false,
): Channel {
  checkPeerOnline(ledger, terms);
  const channel = ledger.openChannel({ ...terms, isWithheld, fund: () => transaction });
  if (!isWithheld) ledger.setLabel(terms.funder, transaction.txid, fundingLabel);
  return channel;
}
