import { deriveSpendingKey } from "./addresses.ts";
import type { Chain } from "./chain.ts";
import { type Faucet, faucetKeySeed } from "./faucet.ts";
import { LedgerError } from "./ledger-error.ts";
import { getVsize } from "./mempool-chains.ts";
import { sumFees } from "./replacement-rules.ts";
import { type CoinLock, type OwnCoin, selectCoins, spend } from "./spend.ts";
import { replaceableSequence } from "./time-locks.ts";
import type { Transaction } from "./transaction.ts";
import type { Coin } from "./transaction-index.ts";

/** With `bump`, a replacement pays the same outputs. With `redirect`, it pays its sender instead. */
export type ReplacementKind = "bump" | "redirect";

/** An address of one of bitcoind's wallets, which `bitcoindRecords` has under `address SCRIPT`. */
export interface AddressRecord {
  readonly wallet: string;
  readonly lock: CoinLock;
  /** The text from which its key is derived. */
  readonly seed: string;
  /** Undefined for a change address. */
  readonly label: string | undefined;
}

/** What a replacement adds to the fee rate, in satoshis per 1,000 vbytes, as bitcoind's wallet does. */
export const feeIncrement = 5000n;

/** Signs transactions that conflict with those of the faucet and of bitcoind's wallets. */
export class DoubleSpender {
  readonly #chain: Chain;
  readonly #faucet: Faucet;

  constructor(chain: Chain, faucet: Faucet) {
    this.#chain = chain;
    this.#faucet = faucet;
  }

  /** Whether it has the keys of all of a transaction's inputs. */
  canSign({ inputs }: Transaction): boolean {
    const scripts = inputs.map((input) => this.#chain.outputOf(input)?.script ?? "");
    return scripts.length > 0 && scripts.every((script) => this.#findAddress(script));
  }

  /**
   * Returns a replacement for an unconfirmed transaction that it can sign. The higher fee comes out
   * of the change. If that is too small, the faucet adds a coin.
   */
  build(original: Transaction, kind: ReplacementKind): Transaction {
    const chain = this.#chain;
    const coins = this.#listCoins(original);
    const last = original.outputs.at(-1)?.script ?? "";
    const lastAddress = this.#findAddress(last);
    const hasChange = lastAddress !== undefined && lastAddress.label === undefined;
    const outputs = kind === "bump" ? original.outputs.slice(0, hasChange ? -1 : undefined) : [];
    const change = hasChange ? last : (coins[0] as OwnCoin).script;
    const oldFees = sumFees(chain, chain.relatives.withDescendants(original));
    const sign = (spent: readonly OwnCoin[]) => {
      const order = { coins: spent, outputs, change, isAll: true, satPerVbyte: 1n } as const;
      const estimate = { ...order, estimator: "bitcoind", satPerKvb: 1000n } as const;
      const vsize = Math.min(Number(selectCoins(estimate).fee), getVsize(original));
      const satPerKvb = (oldFees * 1000n) / BigInt(vsize) + feeIncrement;
      return spend({ ...estimate, satPerKvb, sequence: replaceableSequence });
    };
    try {
      return sign(coins);
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      return sign([...coins, ...this.#faucet.selectCoins(2n * oldFees)]);
    }
  }

  /** Returns a transaction for a block that pays the inputs of an unconfirmed one back to its sender. */
  cancel(original: Transaction): Transaction {
    const coins = this.#listCoins(original);
    const change = (coins[0] as OwnCoin).script;
    // It needs no fee, since it is never relayed.
    const order = { coins, outputs: [], change, isAll: true, satPerVbyte: 0n };
    const transaction = spend(order);
    // The original may itself be the result of an earlier call.
    const isSame = transaction.txid === original.txid;
    return isSame ? spend({ ...order, sequence: replaceableSequence }) : transaction;
  }

  #findAddress(script: string): Omit<AddressRecord, "wallet"> | undefined {
    return script === this.#faucet.script
      ? { seed: faucetKeySeed, lock: "witness", label: undefined }
      : (this.#chain.bitcoindRecords.get(`address ${script}`) as AddressRecord | undefined);
  }

  #listCoins({ inputs }: Transaction): readonly OwnCoin[] {
    return inputs.map((input) => {
      const coin = this.#chain.replaceableCoinAt(input) as Coin;
      const { seed, lock } = this.#findAddress(coin.script) as AddressRecord;
      return { ...coin, ...deriveSpendingKey(seed, lock) };
    });
  }
}
