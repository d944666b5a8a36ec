import { type FeeEstimator, floorSatPerKw } from "../chain/fee-estimator.ts";
import type { TxOutput } from "../chain/transaction.ts";
import type { Coin } from "../chain/transaction-index.ts";
import {
  baseWeight,
  dustThreshold,
  feeForWeight,
  inputWeight,
  keySpendWeight,
  outputWeight,
  segwitWeight,
} from "../chain/weight.ts";
import type { PendingSweep } from "./sweep-input.ts";

/** The incremental relay fee rate in sat/kw, which a replacement pays on top of the fees that it replaces. */
const incrementalRate = 250n;
/** The highest fee rate of a sweep in sat/kw. Mirrors: lnd sweep.DefaultMaxFeeRate. */
const maxRate = 250_000n;
/** From this confirmation target on, lnd pays the relay rate instead of asking for an estimate. */
const maxTarget = 1008;

/** A batch of outputs with one deadline, and the wallet coins that help to pay its fee. */
export interface SweepBatch {
  readonly sweeps: readonly PendingSweep[];
  readonly coins: readonly Coin[];
  /** The wallet script that receives the funds. */
  readonly script: string;
  /** The number of blocks until the deadline. */
  readonly target: number;
}

/** The outputs of a sweep transaction, with its fee in satoshis and its rate in sat/kw. */
export interface SweepPlan {
  readonly outputs: readonly TxOutput[];
  readonly fee: bigint;
  readonly rate: bigint;
}

const sum = (values: readonly bigint[]) => values.reduce((total, value) => total + value, 0n);
const min = (a: bigint, b: bigint) => (a < b ? a : b);
const max = (a: bigint, b: bigint) => (a > b ? a : b);

function weigh({ script, witnessSize }: Pick<PendingSweep, "script" | "witnessSize">): bigint {
  return witnessSize ? inputWeight + BigInt(witnessSize) : keySpendWeight(script, "sweep");
}

/** Whether an output's budget pays for its own input. Mirrors: lnd BudgetAggregator.filterInputs. */
export function isAffordable(sweep: PendingSweep): boolean {
  return sweep.budget >= feeForWeight(max(floorSatPerKw, sweep.startingRate ?? 0n), weigh(sweep));
}

/**
 * Returns wallet coins that cover the part of the budget that the outputs cannot pay themselves. It
 * takes those with the most value for their weight first. Mirrors: lnd BudgetInputSet.AddWalletInputs.
 */
export function selectFeeCoins<C extends Coin>(
  sweeps: readonly PendingSweep[],
  listCoins: () => readonly C[],
  prefersSmallCoins = false,
): readonly C[] {
  let missing = sum(sweeps.map((one) => one.budget - (one.requiredOutput ? 0n : one.amount)));
  if (missing <= 0n) return [];
  const selected: C[] = [];
  const compare = (a: C, b: C) =>
    Number(prefersSmallCoins ? a.amount - b.amount : b.amount * weigh(a) - a.amount * weigh(b));
  for (const coin of listCoins().toSorted(compare)) {
    if (missing <= 0n) break;
    selected.push(coin);
    missing -= coin.amount;
  }
  return selected;
}

/**
 * Chooses the fee of a sweep. The rate starts at the estimate, and rises linearly towards the
 * budget until it can replace the batch's earlier transactions. Returns undefined if no rate within
 * the budget gives a valid transaction. Mirrors: lnd sweep.TxPublisher and LinearFeeFunction.
 */
export function planSweep(
  { sweeps, coins, script, target }: SweepBatch,
  { satPerKw: estimatedRate }: FeeEstimator,
): SweepPlan | undefined {
  const required = sweeps.flatMap(({ requiredOutput }) => requiredOutput ?? []);
  const inputs = [...sweeps, ...coins];
  const weights = [...inputs.map(weigh), ...[...required, { script }].map(outputWeight)];
  const weight = baseWeight + segwitWeight + sum(weights);
  const budget = sum(sweeps.map((sweep) => sweep.budget));
  const lastRate = min(maxRate, (budget * 1000n) / weight);
  const requestedRate = sweeps.reduce((rate, sweep) => max(rate, sweep.startingRate ?? 0n), 0n);
  const firstRate = requestedRate || (target >= maxTarget ? floorSatPerKw : estimatedRate);
  const replaced = new Map(sweeps.map(({ published }) => [published?.txid, published?.fee ?? 0n]));
  const minFee = sum([...replaced.values()]) + feeForWeight(incrementalRate, weight);
  const steps = BigInt(Math.max(0, Math.min(target, maxTarget) - 1));
  let rate = steps === 0n ? lastRate : min(firstRate, lastRate);
  for (let step = 1n; feeForWeight(rate, weight) < minFee; step += 1n) {
    if (step > steps) return undefined;
    rate = firstRate + ((lastRate - firstRate) * step + steps / 2n) / steps;
  }
  const fee = feeForWeight(rate, weight);
  const amounts = (outputs: readonly TxOutput[]) => sum(outputs.map(({ amount }) => amount));
  const amount = amounts(inputs) - amounts(required) - fee;
  if (amount >= dustThreshold(script)) {
    return { outputs: [...required, { amount, script }], fee, rate };
  }
  if (amount < 0n || required.length === 0) return undefined;
  return { outputs: required, fee: fee + amount, rate };
}
