import {
  type AddressRecord,
  type ChainTransaction,
  type Coin,
  type CoinLock,
  deriveSpendingKey,
  faucetKeySeed,
  findOutput,
  type Ledger,
  type OwnCoin,
  type Transaction,
} from "@leaderlab/ledger";
import { RpcError } from "../protocol/rpc-error.ts";
import { buildPayment, type PaymentOrder } from "./build-payment.ts";

/** A wallet's balances, in satoshis. */
export interface Balances {
  readonly trusted: bigint;
  readonly untrustedPending: bigint;
  readonly immature: bigint;
}

/** The name of the default wallet, which also owns the lab's faucet. */
export const defaultWalletName = "";
/** Bitcoin Core's wallet waits one block longer than consensus requires. */
const walletMaturity = 101;
const maxAddresses = 100_000;
const faucetScript = deriveSpendingKey(faucetKeySeed, "witness").script;

/** A bitcoind wallet: its addresses, and their coins on the ledger's chain. */
export class Wallet {
  readonly name: string;
  /** The rate of `settxfee` in satoshis per 1,000 vbytes, or 0 if there is none. It is not saved. */
  satPerKvb = 0n;
  readonly #ledger: Ledger;
  readonly #addresses = new Map<string, AddressRecord>();

  constructor(name: string, ledger: Ledger) {
    this.name = name;
    this.#ledger = ledger;
    if (name === defaultWalletName) {
      this.#addresses.set(faucetScript, {
        wallet: name,
        lock: "witness",
        seed: faucetKeySeed,
        label: undefined,
      });
    }
    for (const [key, value] of ledger.chain.bitcoindRecords) {
      const [kind, script = ""] = key.split(" ");
      const record = value as AddressRecord;
      if (kind === "address" && record.wallet === name) this.#addresses.set(script, record);
    }
  }

  /** Whether the default wallet has neither issued an address nor any coins from the faucet. */
  get isUnused(): boolean {
    const [coin] = this.#ledger.chain.eachCoinOf(faucetScript);
    return this.#addresses.size === 1 && coin === undefined;
  }

  /** Returns the wallet's address with this script, if it has one. */
  findAddress(script: string): AddressRecord | undefined {
    return this.#addresses.get(script);
  }

  /** Issues an address and returns its script. Without a label it is a change address. */
  issueAddress(lock: CoinLock, label?: string): string {
    if (this.#addresses.size >= maxAddresses) {
      throw new RpcError(
        "wallet",
        `The wallet has ${maxAddresses} addresses, which is the limit. Create another wallet.`,
      );
    }
    const seed = `bitcoind wallet ${this.#addresses.size} ${this.name}`;
    const { script } = deriveSpendingKey(seed, lock);
    const record: AddressRecord = { wallet: this.name, lock, seed, label };
    this.#addresses.set(script, record);
    this.#ledger.chain.bitcoindRecords.set(`address ${script}`, record);
    return script;
  }

  /** Returns the wallet's transactions, oldest first, including those that can no longer confirm. */
  listTransactions(): readonly ChainTransaction[] {
    const { chain } = this.#ledger;
    const found = new Map<string, ChainTransaction>();
    for (const script of this.#addresses.keys()) {
      for (const transaction of chain.historyOf(script)) found.set(transaction.txid, transaction);
    }
    const blocks = [...new Set([...found.values()].flatMap(({ height }) => height ?? []))].sort(
      (a, b) => a - b,
    );
    const ordered = [
      ...blocks.flatMap((height) => chain.blockAt(height)?.transactions ?? []),
      ...chain.mempool,
    ];
    const live = ordered.flatMap(({ txid }) => found.get(txid) ?? []);
    const removed = new Set(
      this.#addresses.keys().flatMap((script) => chain.removed.historyOf(script)),
    );
    const getPosition = ({ height, txid, entryHeight = 0 }: ChainTransaction) =>
      height ??
      (found.has(txid) ? chain.tip.height + 1 : Math.min(entryHeight, chain.tip.height) + 0.5);
    return [...live, ...removed].sort((a, b) => getPosition(a) - getPosition(b));
  }

  /** Whether a transaction pays the wallet or spends its coins. */
  has(transaction: Transaction): boolean {
    const isPaid = transaction.outputs.some(({ script }) => this.#addresses.has(script));
    return isPaid || this.sumDebits(transaction) > 0n;
  }

  /** Returns the value of the wallet's coins that a transaction spends. */
  sumDebits({ inputs }: Transaction): bigint {
    const spent = inputs.flatMap((input) => findOutput(this.#ledger.chain, input) ?? []);
    return sumAmounts(spent.filter(({ script }) => this.#addresses.has(script)));
  }

  /** Whether a transaction is confirmed, or is in the mempool and spends only the wallet's own coins. */
  isTrusted({ txid, height, inputs }: ChainTransaction): boolean {
    const { chain } = this.#ledger;
    if (chain.removed.get(txid) !== undefined) return false;
    return (
      height !== undefined ||
      inputs.every((input) => this.#addresses.has(chain.outputOf(input)?.script ?? ""))
    );
  }

  /** Whether an output is a block reward that cannot be spent yet. The faucet need not wait. */
  isImmature(transaction: ChainTransaction, script: string): boolean {
    const isCoinbase = transaction.inputs.length === 0;
    return (
      isCoinbase &&
      (script !== faucetScript || transaction.height === undefined) &&
      countConfirmations(this.#ledger, transaction) < walletMaturity
    );
  }

  getBalances(minConfirmations = 0): Balances {
    const sum = (kind: keyof Balances) =>
      sumAmounts(
        this.listCoins(kind).filter(
          (coin) => countConfirmations(this.#ledger, coin) >= minConfirmations,
        ),
      );
    return {
      trusted: sum("trusted"),
      untrustedPending: sum("untrustedPending"),
      immature: sum("immature"),
    };
  }

  /** Signs and broadcasts a payment, and returns its ID. Throws an RpcError. */
  send(order: PaymentOrder): string {
    const transaction = buildPayment(this.#ledger, {
      ...order,
      coins: this.listCoins("trusted").map((coin) => this.withKey(coin)),
      issueChange: (lock) => this.issueAddress(lock),
    });
    return this.#ledger.broadcast(transaction).txid;
  }

  /** Returns the coins that make up one of the balances. */
  listCoins(kind: keyof Balances): readonly Coin[] {
    const { chain } = this.#ledger;
    const classify = ({ txid, script }: Coin): keyof Balances => {
      const transaction = chain.transaction(txid) as ChainTransaction;
      if (this.isImmature(transaction, script)) return "immature";
      return this.isTrusted(transaction) ? "trusted" : "untrustedPending";
    };
    return [...this.#addresses.keys()]
      .flatMap((script) => chain.coinsOf(script))
      .filter((coin) => classify(coin) === kind);
  }

  /** Adds the key to one of its coins. It is derived on first use, because that takes a millisecond. */
  withKey(coin: Coin): OwnCoin {
    const { seed, lock } = this.#addresses.get(coin.script) as AddressRecord;
    return {
      ...coin,
      lock,
      get publicKey() {
        return deriveSpendingKey(seed, lock).publicKey;
      },
      privateKey: () => deriveSpendingKey(seed, lock).privateKey(),
    };
  }
}

/** Returns the confirmations of a block, transaction or coin, or 0 if it is in the mempool. */
export function countConfirmations(
  { chain }: Ledger,
  { height }: { readonly height: number | undefined },
): number {
  return height === undefined ? 0 : chain.tip.height - height + 1;
}

/** Adds up amounts in satoshis. */
export function sumAmounts(outputs: readonly { readonly amount: bigint }[]): bigint {
  return outputs.reduce((total, { amount }) => total + amount, 0n);
}
