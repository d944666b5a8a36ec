import {
  type ChainTransaction,
  type Coin,
  findOutput,
  findTransaction,
  type Ledger,
  listRemovedFamily,
  type Outpoint,
  type RemovedTransaction,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { hasChange, type LndRelease } from "@leaderlab/lnd-node";

/** The dependencies of `UnminedTransactions`. */
export interface UnminedTransactionsDeps {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly release: LndRelease;
  /** Whether a script belongs to the wallet or is watch-only. */
  readonly watches: (script: string) => boolean;
}

/** How the wallet's coins differ from the ledger's. */
export interface CoinCorrections {
  /** Whether the wallet leaves out a coin that the ledger has. */
  isHidden(coin: Coin): boolean;
  /** The outputs of replaced transactions that the wallet still counts. */
  readonly stale: readonly Coin[];
}

/**
 * The unconfirmed transactions that a wallet knows, which are not those of the mempool. It keeps a
 * replaced one until a rival confirms, and misses those that are broadcast while it is stopped. They
 * are saved with the ledger, so the nodes of a cluster share them. Mirrors: btcwallet wtxmgr.
 */
export class UnminedTransactions {
  /** True from a disconnected block until the new branch has been connected. */
  isReorganizing = false;
  readonly #deps: UnminedTransactionsDeps;
  readonly #chain: Ledger["chain"];
  /** Since 0.22, the wallet also records rivals that do not concern it, and counts no contested coin. */
  readonly #tracksConflicts: boolean;
  /** The transactions that entered the mempool while no process of this wallet ran. */
  #missed: ReadonlySet<string> = new Set();

  constructor(deps: UnminedTransactionsDeps) {
    this.#deps = deps;
    this.#chain = deps.ledger.chain;
    this.#tracksConflicts = hasChange(deps.release, "walletConflicts");
  }

  /** Catches up with the chain when a process starts. */
  resume(): void {
    const { ledger } = this.#deps;
    const isNew = this.#read("tip") === undefined;
    this.#sync();
    const relevant = this.#chain.mempool.filter((tx) => this.#isRelevant(tx));
    const isDeposit = ({ txid, inputs }: Transaction) =>
      !inputs.some((input) => this.#isOwn(input)) && ledger.channelsIn(txid).length === 0;
    const missed = isNew ? [] : relevant.filter(isDeposit);
    this.#missed = toIds(missed);
    // The older wallet publishes its transactions again, and forgets those that are refused.
    const kept = this.#tracksConflicts
      ? this.#txids
      : this.#txids.difference(toIds(this.listReplaced()));
    this.#write("unmined", kept.union(toIds(relevant).difference(this.#missed)));
  }

  /** Records a transaction that has entered the mempool. */
  noteBroadcast(transaction: Transaction): void {
    const isRival = this.#tracksConflicts && this.#listReplacedRivals(transaction).length > 0;
    if (!this.#isRelevant(transaction) && !isRival) return;
    this.#write("unmined", this.#txids.union(toIds([transaction])));
    if (!this.#isRelevant(transaction)) this.#addForeign(transaction);
  }

  /** Records that a block was connected or disconnected. */
  noteTip(isDisconnected: boolean): void {
    this.#sync();
    if (!isDisconnected || this.isReorganizing) return;
    this.isReorganizing = true;
    queueMicrotask(() => {
      this.isReorganizing = false;
    });
  }

  /** Whether a deposit is unknown to the wallet, because it entered the mempool while the node was stopped. */
  isMissed({ txid, height }: Pick<ChainTransaction, "txid" | "height">): boolean {
    return height === undefined && this.#missed.has(txid) && !this.#txids.has(txid);
  }

  /** Whether the wallet has recorded a transaction only because it replaced one of its own. */
  isForeign(txid: string): boolean {
    return this.#foreign.has(txid);
  }

  /** Lists the transactions for which `isForeign` holds, and that are on the chain or in the mempool. */
  listForeign(): ChainTransaction[] {
    return [...this.#foreign]
      .flatMap((txid) => this.#chain.transaction(txid) ?? [])
      .filter(({ txid, height }) => height !== undefined || this.#txids.has(txid));
  }

  /** Lists the transactions that have left the mempool, but not the wallet. */
  listReplaced(): RemovedTransaction[] {
    return [...this.#txids].flatMap((txid) => this.#chain.removed.get(txid) ?? []);
  }

  /** Returns an output, also one of a replaced transaction. */
  findOutput(outpoint: Outpoint): TxOutput | undefined {
    return findOutput(this.#chain, outpoint);
  }

  /** Returns undefined if the wallet has exactly the ledger's coins. */
  correctCoins(): CoinCorrections | undefined {
    const replaced = this.listReplaced();
    if (replaced.length === 0 && this.#missed.size === 0) return undefined;
    const contested = this.#findContested(replaced);
    const isHidden = (coin: Coin) =>
      this.isMissed(coin) ||
      contested.has(coin.txid) ||
      this.#listReplacedSpenders(coin).length > 0;
    const outputs = replaced.flatMap(({ txid, outputs }) =>
      outputs.map((output, index) => ({ ...output, txid, index, height: undefined })),
    );
    return { isHidden, stale: outputs.filter((coin) => !isHidden(coin)) };
  }

  /** Returns the known transactions that spend the same coin as another one, and their descendants. */
  #findContested(replaced: readonly Transaction[]): ReadonlySet<string> {
    const contested = new Set<string>();
    if (!this.#tracksConflicts) return contested;
    const listSpenders = (outpoint: Outpoint) =>
      [this.#chain.spenderOf(outpoint) ?? [], this.#listReplacedSpenders(outpoint)]
        .flat()
        .filter(({ txid }) => this.#txids.has(txid));
    for (const spenders of replaced.flatMap(({ inputs }) => inputs).map(listSpenders)) {
      if (spenders.length > 1) for (const { txid } of spenders) contested.add(txid);
    }
    // The loop also visits the children that it adds.
    for (const txid of contested) {
      for (const index of findTransaction(this.#chain, txid)?.outputs.keys() ?? [])
        for (const child of listSpenders({ txid, index })) contested.add(child.txid);
    }
    return contested;
  }

  /** Takes back the transactions of disconnected blocks, and drops those that a block has decided. */
  #sync(): void {
    const chain = this.#chain;
    const txids = new Set(this.#txids);
    for (const block of chain.listStaleBranch({ hash: this.#read<string>("tip") ?? "" })) {
      for (const tx of block.transactions.slice(1)) if (this.#isRelevant(tx)) txids.add(tx.txid);
    }
    this.#write("tip", chain.tip.hash);
    if (txids.size === 0) return;
    const unmined = [...txids]
      .flatMap((txid) => findTransaction(chain, txid) ?? [])
      .filter(({ height }) => height === undefined);
    const replaced = unmined.filter(({ txid }) => chain.removed.get(txid));
    for (const winner of replaced.flatMap((tx) => this.#listWinners(tx))) {
      if (!this.#isRelevant(winner)) this.#addForeign(winner);
    }
    const kept = toIds(unmined).difference(toIds(replaced.filter((tx) => this.#isDead(tx))));
    if (kept.symmetricDifference(this.#txids).size > 0) this.#write("unmined", kept);
  }

  /** Lists the confirmed transactions that spend an input of this one, as far as the wallet notices. */
  #listWinners({ inputs }: Transaction): ChainTransaction[] {
    return inputs
      .flatMap((input) => this.#chain.spenderOf(input) ?? [])
      .filter((tx) => tx.height !== undefined && (this.#tracksConflicts || this.#isRelevant(tx)));
  }

  /** Whether the wallet knows that a replaced transaction, or one of its ancestors, cannot confirm. */
  #isDead(transaction: Transaction): boolean {
    return listRemovedFamily(this.#chain, transaction).some(
      (member) => member.inputs.length === 0 || this.#listWinners(member).length > 0,
    );
  }

  #listReplacedRivals({ inputs }: Transaction): Transaction[] {
    return inputs.flatMap((input) => this.#listReplacedSpenders(input));
  }

  #listReplacedSpenders(outpoint: Outpoint): Transaction[] {
    return this.#chain.removed.spendersOf(outpoint).filter(({ txid }) => this.#txids.has(txid));
  }

  #isRelevant({ inputs, outputs }: Transaction): boolean {
    return (
      outputs.some(({ script }) => this.#deps.watches(script)) ||
      inputs.some((input) => this.#isOwn(input))
    );
  }

  #isOwn(outpoint: Outpoint): boolean {
    return this.#deps.watches(this.findOutput(outpoint)?.script ?? "");
  }

  #addForeign(transaction: Transaction): void {
    this.#write("foreign", this.#foreign.union(toIds([transaction])));
  }

  get #txids(): ReadonlySet<string> {
    return this.#read("unmined") ?? new Set();
  }

  get #foreign(): ReadonlySet<string> {
    return this.#read("foreign") ?? new Set();
  }

  #read<Value>(name: "tip" | "unmined" | "foreign"): Value | undefined {
    return this.#deps.ledger.walletRecords.get(`${this.#deps.identity} ${name}`) as Value;
  }

  #write(name: "tip" | "unmined" | "foreign", value: string | ReadonlySet<string>): void {
    this.#deps.ledger.walletRecords.set(`${this.#deps.identity} ${name}`, value);
  }
}

const toIds = (transactions: readonly Transaction[]) =>
  new Set(transactions.map(({ txid }) => txid));
