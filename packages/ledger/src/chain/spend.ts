import { p2sh, p2tr, p2wpkh, Transaction } from "@scure/btc-signer";
import { hexToBytes } from "../bytes.ts";
import { LedgerError } from "../ledger-error.ts";
import type { Coin } from "./chain.ts";
import { readTransaction, type Transaction as Signed, type TxOutput } from "./transaction.ts";

/** How a key locks a coin: the address types of lnd. */
export type CoinLock = "witness" | "nested" | "taproot";

/** A coin with what it takes to spend it. */
export interface OwnCoin extends Coin {
  readonly lock: CoinLock;
  readonly publicKey: Uint8Array;
  /** The BIP 32 path of its key. */
  readonly path?: readonly number[];
  privateKey(): Uint8Array;
}

/** What is to be paid, from which coins. */
export interface SpendOrder {
  readonly coins: readonly OwnCoin[];
  readonly outputs: readonly TxOutput[];
  readonly satPerVbyte: bigint;
  /** The script for what is left over; everything goes there when `outputs` is empty. */
  readonly change: string;
  /** Spends all coins to `change`, and nothing is left over. */
  readonly isAll?: boolean;
  /** A finer fee rate, in place of `satPerVbyte`: satoshis per thousand weight units. */
  readonly satPerKw?: bigint;
  /** Takes the coins in the given order, not the largest first. */
  readonly isOrdered?: boolean;
  /** What the inputs that the transaction already has are spending. */
  readonly given?: readonly TxOutput[];
  /** The output that gets what is left over, in place of a new one. */
  readonly changeIndex?: number | undefined;
}

/** The coins and outputs of a transaction. */
export interface Selection {
  readonly coins: readonly OwnCoin[];
  readonly outputs: readonly TxOutput[];
  /** The output with what is left over; -1: none. */
  readonly changeIndex: number;
  readonly fee: bigint;
}

/** An output that is worth less is not relayed. */
export const dustLimit = 354n;

/** Weight units of what every transaction has, and of each input. */
const weights = { base: 42n, witness: 272n, nested: 364n, taproot: 230n } as const;

/** Builds and signs a transaction. Throws a LedgerError when the coins do not suffice. */
export function spend(order: SpendOrder): Signed {
  const steps = spendInSteps(order);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** The same in steps: each input takes some milliseconds, and there may be hundreds. */
export function* spendInSteps(order: SpendOrder): Generator<undefined, Signed> {
  const { coins, outputs } = selectCoins(order);
  const transaction = new Transaction({ allowUnknownOutputs: true, disableScriptCheck: true });
  for (const coin of coins) {
    transaction.addInput(inputOf(coin));
    yield;
  }
  for (const { amount, script } of outputs) {
    transaction.addOutput({ amount, script: hexToBytes(script) });
  }
  for (const [index, coin] of coins.entries()) {
    transaction.signIdx(coin.privateKey(), index);
    yield;
  }
  for (const index of coins.keys()) {
    transaction.finalizeIdx(index);
    yield;
  }
  return readTransaction(transaction.extract());
}

/**
 * Chooses coins, the largest first as lnd does, and adds an output for what is left over; it is the last one. Throws a
 * LedgerError when the coins do not suffice.
 */
export function selectCoins(order: SpendOrder): Selection {
  const { outputs, change, given = [], isAll = false, changeIndex = outputs.length } = order;
  const { satPerKw = order.satPerVbyte * 250n } = order;
  const wanted = worthOf(outputs);
  const sorted = order.isOrdered
    ? order.coins
    : order.coins.toSorted((one, other) => Number(other.amount - one.amount));
  const coins: OwnCoin[] = [];
  let total = worthOf(given);
  let weight: bigint = weights.base;
  for (const { script } of given) weight += inputWeight(script);
  for (const { script } of outputs) weight += outputWeight(script);
  const existing = outputs[changeIndex];
  const changeWeight = existing === undefined ? outputWeight(change) : 0n;
  const feeWith = (more: bigint) => (((weight + more + 3n) / 4n) * satPerKw) / 250n;
  for (const coin of sorted) {
    if (!isAll && total >= wanted + feeWith(changeWeight)) break;
    coins.push(coin);
    total += coin.amount;
    weight += weights[coin.lock];
  }
  const fee = feeWith(changeWeight);
  const left = total - wanted - fee;
  if (left > (existing === undefined ? dustLimit : 0n)) {
    const rest = { amount: left + (existing?.amount ?? 0n), script: existing?.script ?? change };
    return { coins, outputs: outputs.toSpliced(changeIndex, 1, rest), changeIndex, fee };
  }
  if (outputs.length === 0 || total === 0n || total < wanted + feeWith(0n)) {
    throw new LedgerError("insufficientFunds", total, wanted + fee);
  }
  return { coins, outputs, changeIndex: order.changeIndex ?? -1, fee: total - wanted };
}

function worthOf(outputs: readonly TxOutput[]): bigint {
  return outputs.reduce((total, { amount }) => total + amount, 0n);
}

/** Eight bytes for the amount, one for the length, and the script. */
function outputWeight(script: string): bigint {
  return BigInt(4 * (9 + script.length / 2));
}

/** For an input that is spent with one key. */
function inputWeight(script: string): bigint {
  if (script.startsWith("5120")) return weights.taproot;
  return script.startsWith("a914") ? weights.nested : weights.witness;
}

/** An input as the builder of transactions wants it. */
export interface SpentCoin {
  readonly txid: Uint8Array;
  readonly index: number;
  readonly witnessUtxo: { readonly script: Uint8Array; readonly amount: bigint };
  readonly tapInternalKey?: Uint8Array;
  readonly redeemScript?: Uint8Array;
}

/** What the builder needs to know of a coin. */
export function inputOf({ txid, index, amount, lock, publicKey }: OwnCoin): SpentCoin {
  const base = { txid: hexToBytes(txid), index };
  if (lock === "taproot") {
    const internal = publicKey.subarray(1);
    const { script } = p2tr(internal);
    return { ...base, witnessUtxo: { script, amount }, tapInternalKey: internal };
  }
  const inner = p2wpkh(publicKey);
  if (lock === "witness") return { ...base, witnessUtxo: { script: inner.script, amount } };
  const { script } = p2sh(inner);
  return { ...base, witnessUtxo: { script, amount }, redeemScript: inner.script };
}
