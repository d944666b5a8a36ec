import {
  bytesToHex,
  coinbaseMaturity,
  encodeLegacyTransaction,
  hexToBytes,
  type Outpoint,
  type ReplacementKind,
  readTransaction,
  replaceableSequence,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import pLimit from "p-limit";

/** The P2SH address of the script OP_TRUE, whose coins can be spent without a wallet. */
export const miningAddress = "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";
export const miningScript = "a914da1745e9b549bd0bfa1a569971c77eba30cd5a4b87";
const inputScript = "0151";
/** About 5 sat/vbyte, in satoshis. */
const fees = { base: 250n, perInputOrOutput: 250n } as const;
/** The change pays for replacements. */
const minChange = 10_000_000n;

/** The calls of btcd that the faucet makes. */
interface FaucetChain {
  call<Result>(method: string, ...params: readonly unknown[]): Promise<Result>;
  getTip(): Promise<{ readonly height: number }>;
  listTransactions(height: number): Promise<readonly Transaction[]>;
}

interface Coin extends Outpoint {
  readonly amount: bigint;
}

/** A transaction of the faucet, whose last output is its change. */
export interface FaucetPayment extends Transaction {
  readonly coins: readonly Coin[];
}

/** Pays out the rewards of a real btcd. Its payments signal that they may be replaced. */
export class BtcdFaucet {
  readonly #chain: FaucetChain;
  readonly #payments = new Map<string, FaucetPayment>();
  /** The unspent coins, oldest first, apart from the rewards from `#nextReward` on. */
  readonly #coins = new Map<string, Coin>();
  #nextReward = 1;
  readonly #queue = pLimit(1);

  constructor(chain: FaucetChain) {
    this.#chain = chain;
  }

  /** Returns a payment of the faucet, unless it has been replaced. */
  find(txid: string): FaucetPayment | undefined {
    return this.#payments.get(txid);
  }

  /** Pays outputs in one transaction, without mining. Resolves with the txid. */
  pay(outputs: readonly TxOutput[]): Promise<string> {
    return this.#queue(async () => {
      const coins: Coin[] = [];
      const getFee = () =>
        fees.base + fees.perInputOrOutput * BigInt(coins.length + outputs.length);
      for await (const coin of this.#eachCoin()) {
        coins.push(coin);
        if (sum(coins) - sum(outputs) - getFee() >= minChange)
          return this.send(build(coins, outputs, getFee()));
      }
      throw new TypeError("the faucet has too few coins. Send less, or mine more blocks.");
    });
  }

  /** Returns a transaction that spends the same coins as a payment, with `extraFee` more satoshis of fee. */
  buildReplacement(
    original: FaucetPayment,
    kind: ReplacementKind,
    extraFee: bigint,
  ): FaucetPayment {
    const { coins, outputs } = original;
    const fee = sum(coins) - sum(outputs) + extraFee;
    return build(coins, kind === "bump" ? outputs.slice(0, -1) : [], fee);
  }

  /** Broadcasts a payment, and resolves with its txid. */
  async send(payment: FaucetPayment): Promise<string> {
    await this.#chain.call("sendrawtransaction", bytesToHex(payment.raw));
    this.record(payment);
    return payment.txid;
  }

  /** Records a payment that btcd has accepted. */
  record(payment: FaucetPayment): void {
    const { txid, coins, outputs } = payment;
    this.#payments.set(txid, payment);
    for (const coin of coins) this.#coins.delete(coin.txid);
    this.#coins.set(txid, { txid, index: outputs.length - 1, amount: sum(outputs.slice(-1)) });
  }

  /** Forgets a payment that has been replaced, and its change. */
  forget(txid: string): void {
    this.#payments.delete(txid);
    this.#coins.delete(txid);
  }

  /** Yields rewards first and unconfirmed change last, so that payments rarely depend on each other. */
  async *#eachCoin(): AsyncIterable<Coin> {
    const known = [...this.#coins.values()];
    yield* known.filter(({ txid }) => !this.#payments.has(txid));
    const { height } = await this.#chain.getTip();
    while (this.#nextReward + coinbaseMaturity - 1 <= height) {
      const [coinbase] = await this.#chain.listTransactions(this.#nextReward);
      const { txid, outputs } = coinbase as Transaction;
      const reward = { txid, index: 0, amount: sum(outputs) };
      this.#nextReward += 1;
      this.#coins.set(txid, reward);
      yield reward;
    }
    const unconfirmed = new Set(await this.#chain.call<string[]>("getrawmempool"));
    const change = known.filter(({ txid }) => this.#payments.has(txid));
    yield* change.filter(({ txid }) => !unconfirmed.has(txid));
    yield* change.filter(({ txid }) => unconfirmed.has(txid));
  }
}

function build(coins: readonly Coin[], outputs: readonly TxOutput[], fee: bigint): FaucetPayment {
  const change = { script: miningScript, amount: sum(coins) - sum(outputs) - fee };
  if (change.amount <= 0n) throw new TypeError(`the faucet cannot pay a fee of ${fee} satoshis`);
  const inputs = coins.map((coin) => ({ ...coin, script: inputScript }));
  const raw = encodeLegacyTransaction(inputs, [...outputs, change], replaceableSequence);
  return { ...readTransaction(hexToBytes(raw)), coins };
}

function sum(items: readonly { readonly amount: bigint }[]): bigint {
  return items.reduce((total, { amount }) => total + amount, 0n);
}
