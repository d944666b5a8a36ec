import type { Chain } from "../chain/chain.ts";
import { DoubleSpender, type ReplacementKind } from "../chain/double-spend.ts";
import type { Faucet } from "../chain/faucet.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import { findReplacementRejection, type ReplacementRejection } from "../chain/replacement-rules.ts";
import type { Transaction } from "../chain/transaction.ts";
import type { ChainTransaction } from "../chain/transaction-index.ts";
import type { ChannelIndex } from "../channels/channel-index.ts";
import { findChannelRole } from "../contracts/channel-role.ts";
import type { LedgerEvent } from "./events.ts";

/** The ledger state and functions that `Replacements` needs. */
export interface ReplacementsDeps {
  readonly chain: Chain;
  readonly channels: ChannelIndex;
  readonly faucet: Faucet;
  readonly emitAll: (event: LedgerEvent) => void;
}

/** Replaces unconfirmed transactions. */
export class Replacements {
  readonly #deps: ReplacementsDeps;

  constructor(deps: ReplacementsDeps) {
    this.#deps = deps;
  }

  /**
   * Returns why the mempool refuses a transaction because of those that it would replace. Throws a
   * LedgerError if it would replace a channel's.
   */
  check(transaction: Transaction): ReplacementRejection | undefined {
    const { chain } = this.#deps;
    const rejection = findReplacementRejection(chain, transaction);
    if (rejection === undefined) this.checkRemovable(chain.relatives.listReplaced(transaction));
    return rejection;
  }

  /** Throws a LedgerError unless these transactions may be removed. */
  checkRemovable(transactions: readonly Transaction[]): void {
    if (transactions.length > 0) this.#deps.chain.removed.checkRoom();
    for (const transaction of transactions) {
      const role = findChannelRole(this.#deps, transaction);
      if (role !== undefined) throw new LedgerError("channelReplaced", transaction.txid, role);
    }
  }

  /** Like `Ledger.broadcast`, but the transaction may replace others. Throws a LedgerError. */
  broadcast(transaction: Transaction): ChainTransaction {
    const { chain, emitAll } = this.#deps;
    const existing = chain.transaction(transaction.txid);
    if (existing !== undefined) return existing;
    chain.checkSpend(transaction, { mayReplace: true });
    const rejection = this.check(transaction);
    if (rejection) throw new LedgerError("replacementRefused", rejection.reason, rejection.detail);
    const removed = chain.replace(transaction);
    const accepted = chain.transaction(transaction.txid) as ChainTransaction;
    for (const each of removed) emitAll({ kind: "transactionRemoved", transaction: each });
    emitAll({ kind: "transaction", transaction: accepted });
    return accepted;
  }

  /** Replaces a payment of the faucet or of one of bitcoind's wallets. Throws a LedgerError. */
  replace(txid: string, kind: ReplacementKind): ChainTransaction {
    const { chain, faucet } = this.#deps;
    const original = requireUnconfirmed(chain, txid);
    const spender = new DoubleSpender(chain, faucet);
    if (!spender.canSign(original)) throw new LedgerError("foreignTransaction", txid);
    checkUnlinked(chain, [original]);
    return this.broadcast(spender.build(original, kind));
  }
}

/** Returns a transaction of the mempool, or throws a LedgerError. */
export function requireUnconfirmed(chain: Chain, txid: string): ChainTransaction {
  const transaction = chain.transaction(txid);
  if (transaction === undefined) throw new LedgerError("notInMempool", txid);
  if (transaction.height === undefined) return transaction;
  throw new LedgerError("alreadyConfirmed", txid, chain.tip.height - transaction.height + 1);
}

/** Throws a LedgerError if another payment depends on these only through the faucet's change. */
export function checkUnlinked(chain: Chain, transactions: readonly Transaction[]): void {
  const listFamily = (links: Chain["relatives"]) =>
    new Set(transactions.flatMap((tx) => links.withDescendants(tx).map(({ txid }) => txid)));
  const [linked] = listFamily(chain.relatives).difference(listFamily(chain.limits));
  if (linked !== undefined) throw new LedgerError("linkedDeposit", linked);
}
