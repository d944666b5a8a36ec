import { type Random, workInTurns } from "@leaderlab/clock";
import type {
  Coin,
  Ledger,
  Outpoint,
  OwnCoin,
  Selection,
  SpendOrder,
  SweepWallet,
  Transaction,
  TxOutput,
} from "@leaderlab/ledger";
import { hasChange, LndError, type LndRelease, type NodeKeys } from "@leaderlab/lnd-node";
import pLimit from "p-limit";
import type { NetworkParams } from "../chain/network-params.ts";
import { addressToScript } from "../chain/script.ts";
import { defaultAccountName, defaultAccounts, toAccountPath } from "./accounts.ts";
import type { AddressBook, IssuedAddress } from "./addresses.ts";
import { checkOutput } from "./check-output.ts";
import { checkSpendable, isLedgerError } from "./check-spendable.ts";
import { PublishedTransactions } from "./published-transactions.ts";
import { maxSatPerKw, oneSatPerVbyte } from "./read-spending.ts";
import {
  type CoinSelectionOptions,
  getChangeAccount,
  getChangeKind,
  InsufficientFundsError,
  placeholderScripts,
  type SpendParams,
} from "./spend-params.ts";
import { type CoinCorrections, UnminedTransactions } from "./unmined-transactions.ts";
import { WalletScripts } from "./wallet-scripts.ts";

/** The dependencies of the on-chain wallet. */
export interface CoinsDeps {
  readonly ledger: Ledger | undefined;
  readonly addresses: AddressBook;
  readonly keys: NodeKeys;
  readonly network: NetworkParams;
  readonly identity: string;
  readonly random: Random;
  readonly release: LndRelease;
  /** A lagging wallet treats coins above its synced height as unconfirmed. */
  readonly lag?: { readonly syncedHeight: number | undefined } | undefined;
}

/** A UTXO of the wallet, with its address. */
export interface WalletCoin extends Coin {
  readonly issued: IssuedAddress;
  readonly confirmations: number;
}

/** The offset of hardened indexes in a BIP 32 path. */
export const hardened = 2 ** 31;

/** The satoshis that the wallet reserves per anchor channel, to bump the fee of a force close. */
const reservePerChannel = 10_000n;
const maxReserve = 100_000n;

/**
 * The on-chain wallet: the ledger's UTXOs for the addresses that the node has issued. Without a
 * ledger it is empty.
 */
export class Coins {
  readonly #deps: CoinsDeps;
  readonly scripts: WalletScripts;
  readonly published: PublishedTransactions;
  /** Undefined if the node has no ledger. */
  readonly unmined: UnminedTransactions | undefined;
  readonly #queue = pLimit(1);
  /** The watch-only scripts of a node that has no ledger. */
  readonly #imported = new Set<string>();

  constructor(deps: CoinsDeps) {
    this.#deps = deps;
    this.scripts = new WalletScripts(deps.addresses, deps.ledger);
    this.published = new PublishedTransactions(deps.ledger, deps.identity, deps.release);
    const [{ ledger }, watches] = [deps, (script: string) => this.watches(script)];
    this.unmined = ledger && new UnminedTransactions({ ...deps, ledger, watches });
  }

  /** Watch-only scripts. */
  get imported(): ReadonlySet<string> {
    return this.#deps.ledger?.watchedBy(this.#deps.identity) ?? this.#imported;
  }

  importScript(script: string): void {
    const { ledger, identity } = this.#deps;
    if (ledger === undefined) this.#imported.add(script);
    else ledger.watchScript(identity, script);
  }

  /** Picks up addresses that have been issued since the last call. */
  refresh(): Promise<void> {
    return this.scripts.refresh();
  }

  /** Returns the wallet's address for a script, as of the last `refresh`. */
  findAddress(script: string): IssuedAddress | undefined {
    return this.scripts.all.get(script);
  }

  /** Returns whether a script belongs to the wallet or is watch-only. */
  watches(script: string): boolean {
    return this.scripts.all.has(script) || this.imported.has(script);
  }

  /** Returns the wallet's own coins, including leased ones. */
  async list(): Promise<readonly WalletCoin[]> {
    await this.refresh();
    return this.listKnown();
  }

  /** Like `list`, but as of the last `refresh`, so that it does not read the database. */
  listKnown(): readonly WalletCoin[] {
    const coins: WalletCoin[] = [];
    const corrections = this.unmined?.correctCoins();
    for (const [script, issued] of this.scripts.all)
      this.#collect(script, issued, coins, corrections);
    return coins;
  }

  /** Returns the coins that pay to a script, oldest first, except immature block rewards. */
  listByScript(script: string): readonly Omit<WalletCoin, "issued">[] {
    return this.#collect(script, undefined, [], this.unmined?.correctCoins());
  }

  /** Appends a script's mature coins to a list. Most calls of a wallet do this for every address. */
  #collect<Issued>(
    script: string,
    issued: Issued,
    coins: (Omit<WalletCoin, "issued"> & { readonly issued: Issued })[],
    corrections: CoinCorrections | undefined,
  ) {
    const chain = this.#deps.ledger?.chain;
    if (chain === undefined) return coins;
    const tipHeight = this.#deps.lag?.syncedHeight ?? chain.tip.height;
    for (const coin of chain.eachCoinOf(script)) {
      if (!chain.isMature(coin) || corrections?.isHidden(coin)) continue;
      const { txid, index, amount, height } = coin;
      const confirmations = height === undefined ? 0 : Math.max(0, tipHeight - height + 1);
      coins.push({ txid, index, amount, script, height, confirmations, issued });
    }
    for (const coin of corrections?.stale ?? [])
      if (coin.script === script) coins.push({ ...coin, confirmations: 0, issued });
    return coins;
  }

  /** Returns an account's coins that have enough confirmations and are not leased. */
  async listAvailable(
    minConfirmations: number,
    accountName = defaultAccountName,
  ): Promise<readonly WalletCoin[]> {
    await this.refresh();
    return this.#listAvailable(minConfirmations, accountName);
  }

  #listAvailable(minConfirmations: number, accountName: string): readonly WalletCoin[] {
    return this.listKnown().filter(
      (coin) =>
        coin.issued.account.name === accountName &&
        coin.confirmations >= minConfirmations &&
        this.#deps.ledger?.leases.of(coin) === undefined,
    );
  }

  /** Returns the leased coins. Older releases list a coin until its spend has confirmed. */
  async listLeased(): Promise<readonly (Outpoint & TxOutput)[]> {
    const { ledger, release } = this.#deps;
    if (ledger === undefined) return [];
    const unspent = (await this.list()).filter((coin) => ledger.leases.of(coin));
    if (hasChange(release, "spentLeases")) return unspent;
    const spent = ledger.leases.list().flatMap(({ outpoint, spendConfirmations = 1 }) => {
      const [output, spender] = [ledger.chain.outputOf(outpoint), ledger.chain.spenderOf(outpoint)];
      if (!output || !spender || !this.scripts.all.has(output.script)) return [];
      const { height = Infinity } = spender;
      const isOver = ledger.chain.tip.height - height + 1 >= spendConfirmations;
      return isOver ? [] : [{ ...outpoint, ...output }];
    });
    return [...unspent, ...spent];
  }

  /** The wallet as the ledger's sweeper uses it. */
  readonly forSweeper: SweepWallet = {
    listSpendable: () =>
      this.#listAvailable(1, defaultAccountName).map((coin) => this.#withKeys(coin)),
    prefersSmallCoins: () => !hasChange(this.#deps.release, "sweepCoinOrder"),
    findCoin: (output) => {
      const issued = this.findAddress(output.script);
      return issued && this.#withKeys({ ...output, issued, height: undefined, confirmations: 0 });
    },
  };

  /** The amount that the wallet must reserve for its public anchor channels. */
  get reserve(): bigint {
    const { ledger, identity } = this.#deps;
    const open =
      ledger
        ?.channelsOf(identity)
        .filter(
          (channel) =>
            !channel.isResolvedFor(identity) && !channel.terms.isPrivate && channel.anchor > 0n,
        ) ?? [];
    return capReserve(BigInt(open.length) * reservePerChannel);
  }

  /** Returns the reserve if there were `additional` more channels. */
  reserveWith(additional: number): bigint {
    return capReserve(this.reserve + BigInt(additional) * reservePerChannel);
  }

  /**
   * Returns how far the wallet would fall below its reserve after a transaction. `newChannels` is
   * the number of channels that the transaction opens.
   */
  async shortfall(
    { inputs, outputs }: Pick<Transaction, "inputs" | "outputs">,
    newChannels = 0,
  ): Promise<bigint> {
    const spent = new Set(inputs.map(formatOutpoint));
    const kept = (await this.listAvailable(0)).filter((coin) => !spent.has(formatOutpoint(coin)));
    const received = outputs.filter(
      ({ script }) => this.findAddress(script)?.account.name === defaultAccountName,
    );
    const missing = this.reserveWith(newChannels) - sumAmounts(kept) - sumAmounts(received);
    return missing > 0n ? missing : 0n;
  }

  /** Runs `work` under the coin selection lock. Mirrors: lnd WithCoinSelectLock. */
  withCoinSelectLock<T>(work: () => Promise<T>): Promise<T> {
    return this.#queue(work);
  }

  /**
   * Returns the coins that a transaction may spend. Rejects with an `LndError` if `from` lists a
   * coin that is not eligible.
   */
  async candidates({
    minConfirmations,
    isRandom,
    from = [],
    account,
  }: CoinSelectionOptions): Promise<readonly WalletCoin[]> {
    const coins = await this.listAvailable(minConfirmations, account?.name);
    const byPoint = new Map(coins.map((coin) => [formatOutpoint(coin), coin]));
    const requested = from.map(formatOutpoint).map((point) => {
      const coin = byPoint.get(point);
      if (coin === undefined) throw new LndError(this.#explainIneligible(point), point);
      return coin;
    });
    if (new Set(requested).size < requested.length) throw new LndError("duplicateOutpoints");
    if (requested.length > 0) return requested;
    if (!isRandom) return coins;
    const shuffled = coins.map((coin) => ({ coin, rank: this.#deps.random.nextFloat() }));
    return shuffled.sort((a, b) => a.rank - b.rank).map(({ coin }) => coin);
  }

  #explainIneligible(point: string) {
    const coin = this.listKnown().find((coin) => formatOutpoint(coin) === point);
    if (coin === undefined) return "coinUnknown";
    const isFree = coin.issued.account.number === 0 && !this.#deps.ledger?.leases.of(coin);
    return isFree ? "coinUnconfirmed" : "coinNotEligible";
  }

  /** Selects coins without changing anything. Rejects with an `LndError`. */
  async plan(params: SpendParams): Promise<Selection & { readonly order: SpendOrder }> {
    const { ledger } = this.#deps;
    if (ledger === undefined) throw new InsufficientFundsError(sumAmounts(params.outputs));
    for (const [index, output] of params.outputs.entries()) {
      if (index !== params.changeIndex) checkOutput(output, ledger);
    }
    // Only btcwallet's own coin selection has this limit.
    const isLimited = params.estimator === undefined && hasChange(this.#deps.release, "maxFeeRate");
    if (isLimited && params.satPerKw > maxSatPerKw)
      throw new LndError("feeRateTooLarge", params.satPerKw * 4n);
    const order = {
      ...params,
      satPerVbyte: params.satPerKw / oneSatPerVbyte,
      extraWeight: this.#isOlderWallet(params) ? 1n : 0n,
      isOrdered: params.isRandom,
      change: params.remainderScript ?? placeholderScripts[getChangeKind(params)],
      coins: (await this.candidates(params)).map((coin) => this.#withKeys(coin)),
    };
    try {
      return { ...ledger.selectCoins(order), order };
    } catch (error) {
      if (!isLedgerError(error, "insufficientFunds")) throw error;
      throw new InsufficientFundsError(error.args[1] as bigint);
    }
  }

  /** Selects coins, and issues a change address. */
  async prepareSpend(params: SpendParams): Promise<SpendOrder> {
    const { order, outputs } = await this.plan(params);
    // The older wallet uses up a change address even if it then drops the change as dust.
    const needsAddress = this.#isOlderWallet(params) || outputs.length > params.outputs.length;
    if (params.remainderScript !== undefined || !needsAddress) return order;
    return { ...order, change: await this.newChangeScript(getChangeAccount(params)) };
  }

  async newChangeScript(account = defaultAccounts.taproot): Promise<string> {
    const { addresses, network } = this.#deps;
    const address = await addresses.next(account, true);
    await this.refresh();
    return addressToScript(address, network) ?? "";
  }

  /** Returns a function that looks up the wallet's coins, with their keys, by outpoint. */
  async createCoinLookup(): Promise<(outpoint: Outpoint) => OwnCoin | undefined> {
    const coins = new Map(
      (await this.list()).map((coin) => [`${coin.txid}:${coin.index}`, coin] as const),
    );
    return ({ txid, index }) => {
      const coin = coins.get(`${txid}:${index}`);
      return coin === undefined ? undefined : this.#withKeys(coin);
    };
  }

  /**
   * Builds and signs a transaction. Rejects with an `LndError` if the funds or the remaining
   * reserve are insufficient.
   */
  async build(params: SpendParams, newChannels = 0): Promise<Transaction> {
    const { ledger } = this.#deps;
    if (ledger === undefined) throw new InsufficientFundsError(sumAmounts(params.outputs));
    const transaction = await workInTurns(ledger.spendInSteps(await this.prepareSpend(params)), 1);
    if ((await this.shortfall(transaction, newChannels)) > 0n)
      throw new LndError("reserveInvalidated");
    return transaction;
  }

  /** Broadcasts a transaction. Throws an `LndError` if the mempool refuses it. */
  publish(transaction: Transaction, label: string, { mayReplace = false } = {}): void {
    const { ledger, identity } = this.#deps;
    if (ledger === undefined) return;
    checkSpendable(ledger, transaction, { mayReplace });
    ledger.setLabel(identity, transaction.txid, label);
    this.published.add(transaction.txid);
    ledger.replacements.broadcast(transaction);
  }

  /** Builds, signs and broadcasts a transaction. Rejects with an `LndError`. */
  send(params: SpendParams, label: string): Promise<Transaction> {
    return this.withCoinSelectLock(async () => {
      const transaction = await this.build(params);
      this.publish(transaction, label);
      return transaction;
    });
  }

  /** Whether btcwallet builds a transaction, as it did before lnd 0.22. */
  #isOlderWallet({ estimator }: SpendParams): boolean {
    return estimator === undefined && !hasChange(this.#deps.release, "newWallet");
  }

  #withKeys(coin: WalletCoin): OwnCoin {
    const { keys } = this.#deps;
    const { account, kind, branch, index, publicKey } = coin.issued;
    const path = toAccountPath(account);
    const privateKey = () => keys.addressSecretKey(path, branch, index);
    const { txid, amount, script, height } = coin;
    const output = { txid, index: coin.index, amount, script, height };
    const steps = [hardened + path.purpose, hardened, hardened + path.account, branch, index];
    return Object.assign(output, { lock: kind, publicKey, privateKey, path: steps });
  }
}

/** Returns the total amount of coins or outputs, in satoshis. */
export function sumAmounts(coins: readonly { readonly amount: bigint }[]): bigint {
  return coins.reduce((total, { amount }) => total + amount, 0n);
}

/** Formats an outpoint as `TXID:INDEX`. */
export function formatOutpoint({ txid, index }: Outpoint): string {
  return `${txid}:${index}`;
}

function capReserve(amount: bigint): bigint {
  return amount > maxReserve ? maxReserve : amount;
}
