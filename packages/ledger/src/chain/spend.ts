import { p2sh, p2tr, p2wpkh, Transaction } from "@scure/btc-signer";
import { hexToBytes } from "./bytes.ts";
import type { Coin } from "./chain.ts";
import { LedgerError } from "./ledger-error.ts";
import { readTransaction, type Transaction as Signed, type TxOutput } from "./transaction.ts";

/** The type of a coin's locking script, which is P2WPKH, P2WPKH nested in P2SH, or P2TR. */
export type CoinLock = "witness" | "nested" | "taproot";

/** A wallet coin, with the keys needed to spend it. */
export interface OwnCoin extends Coin {
  readonly lock: CoinLock;
  readonly publicKey: Uint8Array;
  /** The BIP 32 path of its key. */
  readonly path?: readonly number[];
  privateKey(): Uint8Array;
}

/** A request to build a transaction. */
export interface SpendOrder {
  readonly coins: readonly OwnCoin[];
  readonly outputs: readonly TxOutput[];
  readonly satPerVbyte: bigint;
  /** The change script. If `outputs` is empty, it receives everything. */
  readonly change: string;
  /** Whether to spend every coin in `coins` instead of selecting only as many as are needed. */
  readonly isAll?: boolean;
  /** The fee rate in satoshis per 1000 weight units. Overrides `satPerVbyte`. */
  readonly satPerKw?: bigint;
  /** Selects coins in the given order instead of largest first. */
  readonly isOrdered?: boolean;
  /** The previous outputs of any inputs that the transaction already has. */
  readonly given?: readonly TxOutput[];
  /** An existing output to add the change to, instead of creating one. */
  readonly changeIndex?: number | undefined;
}

/** The result of coin selection. */
export interface Selection {
  readonly coins: readonly OwnCoin[];
  readonly outputs: readonly TxOutput[];
  /** The index of the change output, or -1 if there is none. */
  readonly changeIndex: number;
  readonly fee: bigint;
}

/** Outputs below this many satoshis are not relayed. */
export const dustLimit = 354n;

/** The weight of an empty transaction and of each input type. */
const weights = { base: 42n, witness: 272n, nested: 364n, taproot: 230n } as const;

/** Builds and signs a transaction. Throws a LedgerError if the coins are insufficient. */
export function spend(order: SpendOrder): Signed {
  const steps = spendInSteps(order);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/**
 * Like `spend`, but yields after each step. A transaction can have hundreds of inputs, and each
 * takes milliseconds to sign.
 */
export function* spendInSteps(order: SpendOrder): Generator<undefined, Signed> {
  const { coins, outputs } = selectCoins(order);
  const transaction = new Transaction({ allowUnknownOutputs: true, disableScriptCheck: true });
  for (const coin of coins) {
    transaction.addInput(toBuilderInput(coin));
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
 * Selects coins, largest first as lnd does, and appends a change output. Throws a LedgerError if
 * the coins are insufficient.
 */
export function selectCoins(order: SpendOrder): Selection {
  const { outputs, change, changeIndex = outputs.length } = order;
  const { given: existingInputs = [], isAll: spendAll = false } = order;
  const { satPerKw = order.satPerVbyte * 250n } = order;
  const target = sumAmounts(outputs);
  const sorted = order.isOrdered
    ? order.coins
    : order.coins.toSorted((a, b) => Number(b.amount - a.amount));
  const coins: OwnCoin[] = [];
  let total = sumAmounts(existingInputs);
  let weight: bigint = weights.base;
  for (const { script } of existingInputs) weight += inputWeight(script);
  for (const { script } of outputs) weight += outputWeight(script);
  const existingChange = outputs[changeIndex];
  const changeWeight = existingChange === undefined ? outputWeight(change) : 0n;
  const feeWith = (extraWeight: bigint) => (((weight + extraWeight + 3n) / 4n) * satPerKw) / 250n;
  for (const coin of sorted) {
    if (!spendAll && total >= target + feeWith(changeWeight)) break;
    coins.push(coin);
    total += coin.amount;
    weight += weights[coin.lock];
  }
  const fee = feeWith(changeWeight);
  const remainder = total - target - fee;
  if (remainder > (existingChange === undefined ? dustLimit : 0n)) {
    const changeOutput = {
      amount: remainder + (existingChange?.amount ?? 0n),
      script: existingChange?.script ?? change,
    };
    return { coins, outputs: outputs.toSpliced(changeIndex, 1, changeOutput), changeIndex, fee };
  }
  if (outputs.length === 0 || total === 0n || total < target + feeWith(0n)) {
    throw new LedgerError("insufficientFunds", total, target + fee);
  }
  return { coins, outputs, changeIndex: order.changeIndex ?? -1, fee: total - target };
}

function sumAmounts(outputs: readonly TxOutput[]): bigint {
  return outputs.reduce((total, { amount }) => total + amount, 0n);
}

/** Returns an output's weight: 8 bytes of amount, 1 of script length, and the script. */
function outputWeight(script: string): bigint {
  return BigInt(4 * (9 + script.length / 2));
}

/** Returns the weight of a single-key input that spends this script. */
function inputWeight(script: string): bigint {
  if (script.startsWith("5120")) return weights.taproot;
  return script.startsWith("a914") ? weights.nested : weights.witness;
}

/** An input in the format of the transaction builder. */
export interface BuilderInput {
  readonly txid: Uint8Array;
  readonly index: number;
  readonly witnessUtxo: { readonly script: Uint8Array; readonly amount: bigint };
  readonly tapInternalKey?: Uint8Array;
  readonly redeemScript?: Uint8Array;
}

/** Converts a coin to an input for the transaction builder. */
export function toBuilderInput({ txid, index, amount, lock, publicKey }: OwnCoin): BuilderInput {
  const base = { txid: hexToBytes(txid), index };
  if (lock === "taproot") {
    const internalKey = publicKey.subarray(1);
    const { script } = p2tr(internalKey);
    return { ...base, witnessUtxo: { script, amount }, tapInternalKey: internalKey };
  }
  const witnessPayment = p2wpkh(publicKey);
  if (lock === "witness")
    return { ...base, witnessUtxo: { script: witnessPayment.script, amount } };
  const { script } = p2sh(witnessPayment);
  return { ...base, witnessUtxo: { script, amount }, redeemScript: witnessPayment.script };
}
