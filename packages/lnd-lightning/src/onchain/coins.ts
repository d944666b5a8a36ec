import { type Random, workInTurns } from "@leaderlab/clock";
import type {
  ChainTransaction,
  Coin,
  Ledger,
  Outpoint,
  OwnCoin,
  Selection,
  SpendOrder,
  Transaction,
  TxOutput,
} from "@leaderlab/ledger";
import { LndError, type NodeKeys } from "@leaderlab/lnd-node";
import type { AddressKind } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { scriptOfAddress } from "../chain/script.ts";
import { type AddressBook, type IssuedAddress, purposes } from "./addresses.ts";

/** What the on-chain wallet needs. */
export interface CoinsParts {
  readonly ledger: Ledger | undefined;
  readonly addresses: AddressBook;
  readonly keys: NodeKeys;
  readonly network: NetworkParams;
  readonly identity: string;
  readonly random: Random;
}

/** A coin of the wallet, and its address. */
export interface WalletCoin extends Coin {
  readonly issued: IssuedAddress;
  readonly confirmations: number;
}

/** Which coins a transaction may spend, and at what fee. */
export interface CoinChoice {
  /** Satoshis per thousand weight units. */
  readonly satPerKw: bigint;
  readonly minConfirmations: number;
  /** Takes coins at random, not the largest first. */
  readonly isRandom: boolean;
  /** Only these; empty: any. */
  readonly from?: readonly Outpoint[];
}

/** What is sent from the wallet. */
export interface Sending
  extends CoinChoice,
    Pick<SpendOrder, "outputs" | "isAll" | "given" | "changeIndex"> {
  /** The script for what is left over. Default: a new address of the wallet. */
  readonly restTo?: string;
  /** The kind of that address. Default: taproot. */
  readonly changeKind?: "taproot" | "witness";
}

/** Scripts of the right size, for computing fees without using up an address. */
export const placeholderScripts = { taproot: "00".repeat(34), witness: "00".repeat(22) } as const;
/** Added to the hardened steps of a BIP 32 path. */
export const hardened = 2 ** 31;

/** What a wallet keeps for the fees of channels that it may have to break. */
const reservePerChannel = 10_000n;
const mostReserve = 100_000n;

/**
 * The on-chain wallet: the addresses that the node has handed out, and what the ledger says that they have. Without a
 * ledger it is empty.
 */
export class Coins {
  readonly #parts: CoinsParts;
  #owned = new Map<string, IssuedAddress>();
  #queue: Promise<unknown> = Promise.resolve();
  /** Scripts that the wallet watches, but cannot spend from. */
  readonly imported: Set<string>;

  constructor(parts: CoinsParts) {
    this.#parts = parts;
    this.imported = parts.ledger?.watchedBy(parts.identity) ?? new Set();
  }

  /** Notes addresses that were handed out since. */
  async refresh(): Promise<void> {
    const { ledger, addresses } = this.#parts;
    if (ledger === undefined) return;
    const issued = await addresses.issued();
    if (issued.length === this.#owned.size) return;
    this.#owned = new Map(issued.map((one) => [one.script, one] as const));
  }

  /** The address of a script, when it is the wallet's own; as of the last refresh. */
  ownerOf(script: string): IssuedAddress | undefined {
    return this.#owned.get(script);
  }

  /** Whether a script is the wallet's own or imported. */
  watches(script: string): boolean {
    return this.#owned.has(script) || this.imported.has(script);
  }

  /** The wallet's own coins, including leased ones. */
  async list(): Promise<readonly WalletCoin[]> {
    await this.refresh();
    return [...this.#owned].flatMap(([script, issued]) =>
      this.at(script).map((coin) => ({ ...coin, issued })),
    );
  }

  /** The coins of a script, the oldest first. */
  at(script: string): readonly Omit<WalletCoin, "issued">[] {
    const chain = this.#parts.ledger?.chain;
    if (chain === undefined) return [];
    return chain.coinsOf(script).map((coin) => ({
      ...coin,
      confirmations: coin.height === undefined ? 0 : chain.tip.height - coin.height + 1,
    }));
  }

  /** The wallet's own coins that are old enough and not leased. */
  async available(minConfirmations: number): Promise<readonly WalletCoin[]> {
    const leases = this.#parts.ledger?.leases;
    return (await this.list()).filter(
      (coin) => coin.confirmations >= minConfirmations && leases?.of(coin) === undefined,
    );
  }

  /** The transactions of an account, or of all; the oldest first. */
  async history(account = ""): Promise<readonly ChainTransaction[]> {
    const { ledger } = this.#parts;
    if (ledger === undefined) return [];
    await this.refresh();
    const found = new Map<string, ChainTransaction>();
    const own = account === "" || account === "default" ? this.#owned.keys() : [];
    const imported = account === "" || account === "imported" ? this.imported : [];
    for (const script of [...own, ...imported]) {
      for (const one of ledger.chain.historyOf(script)) found.set(one.txid, one);
    }
    const place = ({ height = Number.MAX_SAFE_INTEGER }: ChainTransaction) => height;
    return [...found.values()].sort((one, other) => place(one) - place(other));
  }

  /** What stays in the wallet for the fees of public channels with anchors. */
  get reserve(): bigint {
    const { ledger, identity } = this.#parts;
    const open =
      ledger
        ?.channelsOf(identity)
        .filter(
          ({ status, terms, anchor }) => status !== "closed" && !terms.isPrivate && anchor > 0n,
        ) ?? [];
    return reserveOf(BigInt(open.length) * reservePerChannel);
  }

  /** The reserve with so many channels more. */
  reserveWith(more: number): bigint {
    return reserveOf(this.reserve + BigInt(more) * reservePerChannel);
  }

  /** What the wallet would lack of its reserve after a transaction that opens so many channels. */
  async shortfall(
    { inputs, outputs }: Pick<Transaction, "inputs" | "outputs">,
    newChannels = 0,
  ): Promise<bigint> {
    const spent = new Set(inputs.map(outpointText));
    const kept = (await this.available(0)).filter((coin) => !spent.has(outpointText(coin)));
    const received = outputs.filter(({ script }) => this.#owned.has(script));
    const missing = this.reserveWith(newChannels) - worthOf(kept) - worthOf(received);
    return missing > 0n ? missing : 0n;
  }

  /** Runs work that chooses coins and spends or leases them, one at a time. Mirrors: lnd WithCoinSelectLock. */
  exclusively<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => {});
    return done;
  }

  /** The coins that a transaction may spend. Rejects with LndError when a named one is not among them. */
  async candidates({
    minConfirmations,
    isRandom,
    from = [],
  }: CoinChoice): Promise<readonly WalletCoin[]> {
    const all = await this.available(minConfirmations);
    const byPoint = new Map(all.map((coin) => [outpointText(coin), coin]));
    const named = from.map(outpointText).map((point) => {
      const coin = byPoint.get(point);
      if (coin === undefined) throw new LndError("coinNotEligible", point);
      return coin;
    });
    if (new Set(named).size < named.length) throw new LndError("duplicateOutpoints");
    if (named.length > 0) return named;
    if (!isRandom) return all;
    const drawn = all.map((coin) => ({ coin, rank: this.#parts.random.nextFloat() }));
    return drawn.sort((one, other) => one.rank - other.rank).map(({ coin }) => coin);
  }

  /** Chooses coins, and changes nothing. Rejects with LndError. */
  async plan(sending: Sending): Promise<Selection & { readonly order: SpendOrder }> {
    const { ledger } = this.#parts;
    if (ledger === undefined) throw new LndError("insufficientFunds");
    for (const [index, output] of sending.outputs.entries()) {
      if (index !== sending.changeIndex) checkOutput(output);
    }
    const order = {
      ...sending,
      satPerVbyte: sending.satPerKw / 250n,
      isOrdered: sending.isRandom,
      change: sending.restTo ?? placeholderScripts[sending.changeKind ?? "taproot"],
      coins: (await this.candidates(sending)).map((coin) => this.#own(coin)),
    };
    try {
      return { ...ledger.selectCoins(order), order };
    } catch (error) {
      throw isLedgerError(error, "insufficientFunds") ? new LndError("insufficientFunds") : error;
    }
  }

  /** The plan's order, with a new address if it has change. */
  async order(sending: Sending): Promise<SpendOrder> {
    const { order, outputs } = await this.plan(sending);
    if (sending.restTo !== undefined || outputs.length === sending.outputs.length) return order;
    return { ...order, change: await this.newChangeScript(sending.changeKind) };
  }

  async newChangeScript(kind: AddressKind = "taproot"): Promise<string> {
    const { addresses, network } = this.#parts;
    const address = await addresses.next(kind, true);
    await this.refresh();
    return scriptOfAddress(address, network) ?? "";
  }

  /** The wallet's coins with their keys, by their place. */
  async owned(): Promise<(outpoint: Outpoint) => OwnCoin | undefined> {
    const all = new Map(
      (await this.list()).map((coin) => [`${coin.txid}:${coin.index}`, coin] as const),
    );
    return ({ txid, index }) => {
      const coin = all.get(`${txid}:${index}`);
      return coin === undefined ? undefined : this.#own(coin);
    };
  }

  /** Builds and signs a transaction. Rejects with LndError when there is too little, or too little would be left. */
  async build(sending: Sending, newChannels = 0): Promise<Transaction> {
    const { ledger } = this.#parts;
    if (ledger === undefined) throw new LndError("insufficientFunds");
    const transaction = await workInTurns(ledger.spendInSteps(await this.order(sending)), 1);
    if ((await this.shortfall(transaction, newChannels)) > 0n)
      throw new LndError("reserveInvalidated");
    return transaction;
  }

  /** Throws an LndError for a double spend. */
  publish(transaction: Transaction, label: string): void {
    const { ledger, identity } = this.#parts;
    try {
      ledger?.chain.checkSpend(transaction);
    } catch (error) {
      throw isLedgerError(error, "missingInput") ? new LndError("doubleSpend") : error;
    }
    ledger?.setLabel(identity, transaction.txid, label);
    ledger?.broadcast(transaction);
  }

  /** Sends a transaction, and resolves with it. Rejects with LndError. */
  send(sending: Sending, label: string): Promise<Transaction> {
    return this.exclusively(async () => {
      const isSweep = sending.restTo !== undefined;
      const transaction = await this.build(isSweep ? await this.#keepReserve(sending) : sending);
      this.publish(transaction, label);
      return transaction;
    });
  }

  /** Adds an output with the reserve to a transaction that would empty the wallet. */
  async #keepReserve(sending: Sending): Promise<Sending> {
    const { coins: inputs, outputs } = await this.plan(sending);
    if ((await this.shortfall({ inputs, outputs })) === 0n) return sending;
    const kept = {
      ...sending,
      outputs: [{ amount: this.reserve, script: await this.newChangeScript() }],
    };
    if ((await this.plan(kept)).changeIndex < 0) throw new LndError("insufficientFunds");
    return kept;
  }

  #own({ issued, ...coin }: WalletCoin): OwnCoin {
    const { keys } = this.#parts;
    const { kind, branch, index } = issued;
    const path = { purpose: purposes[kind], coinType: 0, account: 0 };
    const privateKey = () => keys.spendKey(path, branch, index);
    return {
      ...coin,
      lock: kind,
      publicKey: issued.publicKey,
      privateKey,
      path: [hardened + path.purpose, hardened, hardened, branch, index],
    };
  }
}

/** The sum of coins or outputs, in satoshis. */
export function worthOf(coins: readonly { readonly amount: bigint }[]): bigint {
  return coins.reduce((total, { amount }) => total + amount, 0n);
}

/** `TXID:INDEX` */
export function outpointText({ txid, index }: Outpoint): string {
  return `${txid}:${index}`;
}

function reserveOf(wanted: bigint): bigint {
  return wanted > mostReserve ? mostReserve : wanted;
}

/** All coins that there will ever be, in satoshis. */
const mostAmount = 2_100_000_000_000_000n;
/** What an input costs at least, and what an output has beside its script, in bytes. */
const sizes = { input: 67, output: 9 } as const;
/** An output must be worth three times what it costs to spend it. */
const dustFactor = 3;

/** Throws an LndError for an output that no node would relay. Mirrors: btcwallet txrules CheckOutput. */
function checkOutput({ amount, script }: TxOutput): void {
  if (amount < 0n) throw new LndError("outputNegative");
  if (amount > mostAmount) throw new LndError("outputTooLarge");
  // OP_RETURN carries data, and is never spent.
  if (script.startsWith("6a")) return;
  const bytes = script.length / 2 + sizes.output + sizes.input;
  if (amount < BigInt(dustFactor * bytes)) throw new LndError("outputDust");
}

/** Whether the ledger has refused something for a reason. */
function isLedgerError(error: unknown, reason: string): boolean {
  return error instanceof Error && error.name === "LedgerError" && "reason" in error
    ? error.reason === reason
    : false;
}

/** lnd's names for the types of addresses. */
export const addressTypes = {
  witness: "WITNESS_PUBKEY_HASH",
  nested: "NESTED_PUBKEY_HASH",
  taproot: "TAPROOT_PUBKEY",
} as const satisfies { readonly [K in AddressKind]: string };
