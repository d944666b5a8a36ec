import type { Channel, Ledger, OpenOrder, Transaction, TxOutput } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { fundingLabel } from "../onchain/describe-transaction.ts";

/** A channel that both sides have agreed on, and that has no funding yet. */
export interface Agreement {
  readonly terms: Omit<OpenOrder, "fund">;
  /** What the funding transaction must pay. */
  readonly output: TxOutput;
  /** Whether the wallet must keep a reserve for it. */
  readonly needsReserve: boolean;
}

/** Throws LndError when the two sides are not connected. */
export function checkPeerOnline(
  ledger: Ledger,
  { funder, fundee }: Pick<OpenOrder, "funder" | "fundee">,
): void {
  if (!ledger.peers.has(funder, fundee)) throw new LndError("peerNotOnline", fundee);
}

/** Makes an agreed channel pending, and publishes its funding unless that is withheld. */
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
