import { p2pkh, p2sh, p2tr, p2wpkh, Transaction } from "@scure/btc-signer";
import { hexToBytes } from "./bytes.ts";
import { LedgerError } from "./ledger-error.ts";
import { finalSequence } from "./time-locks.ts";
import { readTransaction, type Transaction as Signed, type TxOutput } from "./transaction.ts";
import type { Coin } from "./transaction-index.ts";
import {
  baseWeight,
  compareOutputs,
  dustThreshold,
  feeForWeight,
  keySpendWeight,
  outputWeight,
  type SizeEstimator,
  segwitWeight,
} from "./weight.ts";

/** The type of a coin's locking script, which is P2WPKH, P2WPKH nested in P2SH, P2TR or P2PKH. */
export type CoinLock = "witness" | "nested" | "taproot" | "legacy";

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
  /** How the transaction's size is estimated. Default: `wallet`. */
  readonly estimator?: SizeEstimator;
  /** Weight to add to the estimate. Before lnd 0.22, btcwallet counts one witness byte too many. */
  readonly extraWeight?: bigint;
  /** Whether to sort inputs and outputs according to BIP 69, as channel openings do. */
  readonly isSorted?: boolean;
  /** The fee rate in satoshis per 1,000 vbytes, as bitcoind applies it. Overrides the other rates. */
  readonly satPerKvb?: bigint;
  /** The sequence number of every input. Default: final. */
  readonly sequence?: number;
  /** Default: 0. */
  readonly lockTime?: number;
}

/** The result of coin selection. */
export interface Selection {
  readonly coins: readonly OwnCoin[];
  readonly outputs: readonly TxOutput[];
  /** The index of the change output, or -1 if there is none. */
  readonly changeIndex: number;
  readonly fee: bigint;
}

/** The smallest change output of a channel opening, in satoshis. */
const dustLimit = 354n;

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
  let { coins, outputs } = selectCoins(order);
  if (order.isSorted) {
    coins = coins.toSorted(
      (a, b) => Number(a.txid > b.txid) - Number(a.txid < b.txid) || a.index - b.index,
    );
    outputs = outputs.toSorted(compareOutputs);
  }
  const transaction = new Transaction({
    allowUnknownOutputs: true,
    allowLegacyWitnessUtxo: true,
    disableScriptCheck: true,
    lockTime: order.lockTime ?? 0,
    lowR: order.estimator === "bitcoind",
  });
  for (const coin of coins) {
    transaction.addInput({ ...toBuilderInput(coin), sequence: order.sequence ?? finalSequence });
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
  const { given: existingInputs = [], isAll: spendAll = false, estimator = "wallet" } = order;
  const { satPerKw = order.satPerVbyte * 250n } = order;
  const target = sumAmounts(outputs);
  const sorted = order.isOrdered
    ? order.coins
    : order.coins.toSorted((a, b) => Number(b.amount - a.amount));
  const coins: OwnCoin[] = [];
  let total = sumAmounts(existingInputs);
  let weight = baseWeight + segwitWeight + (order.extraWeight ?? 0n);
  for (const { script } of existingInputs) weight += keySpendWeight(script, estimator);
  for (const output of outputs) weight += outputWeight(output);
  const existingChange = outputs[changeIndex];
  const changeWeight = existingChange === undefined ? outputWeight({ script: change }) : 0n;
  const feeWith = (extraWeight: bigint) =>
    order.satPerKvb === undefined
      ? feeForWeight(satPerKw, weight + extraWeight, estimator)
      : feeForVbytes(order.satPerKvb, weight + extraWeight, coins);
  // btcwallet always pays for a change output, even if it then drops it.
  const minFee = () => feeWith(estimator === "wallet" ? changeWeight : 0n);
  for (const coin of sorted) {
    if (!spendAll && total > 0n && total >= target + minFee()) break;
    coins.push(coin);
    total += coin.amount;
    weight += keySpendWeight(coin.script, estimator);
  }
  const fee = feeWith(changeWeight);
  const remainder = total - target - fee;
  const minChange = estimator === "funding" ? dustLimit : dustThreshold(change);
  if (remainder >= (existingChange === undefined ? minChange : 1n)) {
    const changeOutput = {
      amount: remainder + (existingChange?.amount ?? 0n),
      script: existingChange?.script ?? change,
    };
    return { coins, outputs: outputs.toSpliced(changeIndex, 1, changeOutput), changeIndex, fee };
  }
  if (outputs.length === 0 || total === 0n || total < target + minFee()) {
    throw new LedgerError(
      "insufficientFunds",
      total,
      target + (estimator === "sweep" ? fee : minFee()),
    );
  }
  return { coins, outputs, changeIndex: order.changeIndex ?? -1, fee: total - target };
}

/** Rounds the size and the fee up, as bitcoind does. */
function feeForVbytes(satPerKvb: bigint, weight: bigint, coins: readonly OwnCoin[]): bigint {
  const hasWitness = coins.some(({ lock }) => lock !== "legacy");
  const billed = hasWitness ? weight : weight - segwitWeight - BigInt(coins.length);
  return (((billed + 3n) / 4n) * satPerKvb + 999n) / 1000n;
}

/** Returns the total of coins or outputs, in satoshis. */
export function sumAmounts(outputs: readonly TxOutput[]): bigint {
  return outputs.reduce((total, { amount }) => total + amount, 0n);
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
  const { script, ...spendingData } = buildScripts({ lock, publicKey });
  return { txid: hexToBytes(txid), index, witnessUtxo: { script, amount }, ...spendingData };
}

/** Returns the output script that locks a coin to a key, and what else is needed to spend it. */
export function buildScripts({ lock, publicKey }: Pick<OwnCoin, "lock" | "publicKey">): {
  script: Uint8Array;
  tapInternalKey?: Uint8Array;
  redeemScript?: Uint8Array;
} {
  if (lock === "taproot") {
    const tapInternalKey = publicKey.subarray(1);
    return { script: p2tr(tapInternalKey).script, tapInternalKey };
  }
  if (lock === "legacy") return { script: p2pkh(publicKey).script };
  const witnessPayment = p2wpkh(publicKey);
  if (lock === "witness") return { script: witnessPayment.script };
  return { script: p2sh(witnessPayment).script, redeemScript: witnessPayment.script };
}
