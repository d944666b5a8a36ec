import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { p2wpkh } from "@scure/btc-signer";
import { bytesToHex } from "./bytes.ts";
import type { Chain, ChainTransaction } from "./chain.ts";
import { LedgerError } from "./ledger-error.ts";
import { type OwnCoin, spend } from "./spend.ts";

/** An upper bound on the fee of a faucet transaction. */
const maxFee = 1_000_000n;
const limits = { min: 1000n, max: 100_000_000_000n } as const;

/** Owns the rewards of blocks that are not mined to an address, and pays them out on request. */
export class Faucet {
  readonly #chain: Chain;
  readonly #secret = sha256(utf8ToBytes("the faucet of the lab"));
  readonly #publicKey = secp256k1.getPublicKey(this.#secret, true);
  /** The hex-encoded script that receives block rewards. */
  readonly script = bytesToHex(p2wpkh(this.#publicKey).script);

  constructor(chain: Chain) {
    this.#chain = chain;
    chain.waiveMaturity(this.script);
  }

  /** Pays satoshis to a script. Throws a LedgerError if the amount is out of range. */
  pay(script: string, amount: bigint): ChainTransaction {
    if (amount < limits.min || amount > limits.max) throw new LedgerError("faucetAmount");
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
    for (const coin of this.#chain.eachCoinOf(this.script)) {
      if (total >= amount) break;
      total += coin.amount;
      const privateKey = () => this.#secret;
      coins.push({ ...coin, lock: "witness", publicKey: this.#publicKey, privateKey });
    }
    return coins;
  }
}
