import { deriveSpendingKey } from "./addresses.ts";
import { type Chain, type ChainTransaction, type Coin, coinbaseMaturity } from "./chain.ts";
import { LedgerError } from "./ledger-error.ts";
import { type OwnCoin, spend } from "./spend.ts";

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
   * Pays satoshis to a script. On a chain that started empty, it first mines its own coins. Throws a
   * LedgerError if the amount is out of range.
   */
  pay(script: string, amount: bigint): ChainTransaction {
    checkFaucetAmount(amount);
    if (this.#coinsFor(1n).length === 0) this.#mine(coinbaseMaturity);
    const coins = this.#coinsFor(amount + maxFee);
    const outputs = [{ amount, script }];
    return this.#chain.broadcast(spend({ coins, outputs, satPerVbyte: 1n, change: this.script }));
  }

  /**
   * Returns the oldest coins that cover `amount`. Spending every coin would be slow, because the
   * faucet gains a coin with each block.
   */
  #coinsFor(amount: bigint): readonly OwnCoin[] {
    const coins: OwnCoin[] = [];
    let total = 0n;
    for (const coin of this.#eachCoin()) {
      if (total >= amount) break;
      total += coin.amount;
      coins.push({ ...coin, ...this.#key });
    }
    return coins;
  }

  /** Yields recent rewards last, because a block that spends one breaks a consensus rule. */
  *#eachCoin(): Iterable<Coin> {
    const recent: Coin[] = [];
    for (const coin of this.#chain.eachCoinOf(this.script)) {
      if (this.#chain.isRecentReward(coin)) recent.push(coin);
      else yield coin;
    }
    yield* recent;
  }
}

/** Throws a LedgerError unless a faucet may pay this amount. */
export function checkFaucetAmount(amount: bigint): void {
  if (amount < limits.min || amount > limits.max) throw new LedgerError("faucetAmount");
}
