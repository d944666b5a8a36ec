import type { Channel, Ledger, OpenOrder, Transaction, TxOutput } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type { Coins } from "../onchain/coins.ts";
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

/** The dependencies for publishing a funding transaction. */
interface FunderDeps {
  readonly ledger: Ledger;
  readonly coins: Coins;
}

/**
 * Adds a negotiated channel to the ledger as pending. Publishes its funding transaction, unless
 * `isWithheld` is set because the caller will publish it. As in lnd, it is no error if the mempool
 * refuses that transaction: the channel stays pending, and the node's next start tries again.
 */
export function fundChannel(
  { ledger, coins }: FunderDeps,
  { terms }: Agreement,
  transaction: Transaction,
  isWithheld = false,
): Channel {
  checkPeerOnline(ledger, terms);
  const isRefused = !isWithheld && ledger.chain.limits.findExceededLimit(transaction) !== undefined;
  const isSent = !isWithheld && !isRefused;
  if (isSent) coins.published.add(transaction.txid);
  const channel = ledger.openChannel({ ...terms, isWithheld: !isSent, fund: () => transaction });
  if (isSent) ledger.setLabel(terms.funder, transaction.txid, fundingLabel);
  if (isRefused) channel.edit().refusedFunding = transaction;
  return channel;
}

/** Publishes the funding transactions that the mempool had refused. Mirrors: lnd rebroadcastFundingTx. */
export function rebroadcastFundings({ ledger, coins }: FunderDeps, identity: string): void {
  for (const channel of ledger.channelsOf(identity)) {
    if (channel.refusedFunding === undefined || channel.terms.funder !== identity) continue;
    try {
      coins.publish(channel.refusedFunding, fundingLabel);
      channel.edit().refusedFunding = undefined;
    } catch (error) {
      if (!(error instanceof LndError)) throw error;
    }
  }
}
