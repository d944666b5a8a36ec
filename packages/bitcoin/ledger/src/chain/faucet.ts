import { deriveSpendingKey } from "./addresses.ts";
import { type Chain, coinbaseMaturity } from "./chain.ts";
import { LedgerError } from "./ledger-error.ts";
import { type OwnCoin, spend, sumAmounts } from "./spend.ts";
import type { TxOutput } from "./transaction.ts";
import type { ChainTransaction, Coin } from "./transaction-index.ts";

/** The text from which the faucet's key is derived. */
export const faucetKeySeed = "the faucet of the lab";
/** An upper bound on the fee of a faucet transaction. */
const maxFee = 1_000_000n;
const limits = { min: 1000n, max: 100_000_000_000n } as const;

/** Owns the rewards of blocks that are not mined to an address, and pays them out on request. */
export class Faucet {
  readonly #chain: Chain;
  readonly #mine: (count: number) => void;
  readonly #key = deriveSpendingKey(faucetKeySeed, "witness");
  /** The hex-encoded script that receives block rewards. */
  readonly script: string = this.#key.script;

  /** `mine` mines blocks whose rewards go to the faucet. */
  constructor(chain: Chain, mine: (count: number) => void) {
    this.#chain = chain;
    this.#mine = mine;
    chain.exemptFaucet(this.script);
  }

  /**
   * Pays outputs in one transaction. On a chain that started empty, it first mines its own coins.
   * Throws a LedgerError if an amount is out of range.
   */
  pay(outputs: readonly TxOutput[]): ChainTransaction {
    for (const { amount } of outputs) checkFaucetAmount(amount);
    const [anyCoin] = this.#chain.eachCoinOf(this.script);
    if (anyCoin === undefined) this.#mine(coinbaseMaturity);
    const coins = this.selectCoins(sumAmounts(outputs));
    return this.#chain.broadcast(spend({ coins, outputs, satPerVbyte: 1n, change: this.script }));
  }

  /**
   * Returns the oldest coins that cover `amount` and a fee. Spending every coin would be slow, because
   * the faucet gains a coin with each block.
   */
  selectCoins(amount: bigint): readonly OwnCoin[] {
    const coins: OwnCoin[] = [];
    let total = 0n;
    for (const coin of this.#eachCoin()) {
      if (total >= amount + maxFee) break;
      total += coin.amount;
      coins.push({ ...coin, ...this.#key });
    }
    return coins;
  }

  /**
   * Yields unconfirmed change late, because it ties a payment to an earlier one. Recent rewards come
   * last, because a block that spends one breaks a consensus rule.
   */
  *#eachCoin(): Iterable<Coin> {
    const unconfirmed: Coin[] = [];
    const recent: Coin[] = [];
    for (const coin of this.#chain.eachCoinOf(this.script)) {
      if (this.#chain.isRecentReward(coin)) recent.push(coin);
      else if (coin.height === undefined) unconfirmed.push(coin);
      else yield coin;
    }
    yield* unconfirmed;
    yield* recent;
  }
}

/** Throws a LedgerError unless a faucet may pay this amount. */
export function checkFaucetAmount(amount: bigint): void {
  if (amount < limits.min || amount > limits.max) throw new LedgerError("faucetAmount");
}
