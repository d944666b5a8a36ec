import type { Transaction, TxOutput } from "@leaderlab/ledger";
import { bitcoins, LndError } from "@leaderlab/lnd-node";
import { type Coins, formatOutpoint, sumAmounts } from "./coins.ts";
import { maxSatPerKw } from "./read-spending.ts";
import {
  type CoinSelectionOptions,
  InsufficientFundsError,
  type SpendParams,
} from "./spend-params.ts";

/** The weight of a transaction without inputs and outputs, and of an output without its script. */
const weights = { base: 40, output: 36 } as const;

/**
 * Builds a transaction that pays all eligible coins to a script, except the anchor reserve. Rejects
 * with an `LndError`. Mirrors: lnd sweep.CraftSweepAllTx.
 */
export async function buildSendAll(
  coins: Coins,
  selection: CoinSelectionOptions,
  script: string,
): Promise<Transaction> {
  const available = new Set(
    (await coins.listAvailable(selection.minConfirmations)).map(formatOutpoint),
  );
  const missing = selection.from?.map(formatOutpoint).find((point) => !available.has(point));
  if (missing !== undefined) throw new LndError("sweepCoinUnknown", missing);
  const satPerKw = selection.satPerKw < maxSatPerKw ? selection.satPerKw : maxSatPerKw;
  const params: SpendParams = {
    ...selection,
    satPerKw,
    outputs: [],
    remainderScript: script,
    isAll: true,
    estimator: "sweep",
  };
  const { coins: inputs, outputs } = await plan(coins, params);
  if ((await coins.shortfall({ inputs, outputs })) === 0n) return coins.build(params);
  const reserve: TxOutput = { amount: coins.reserve, script: await coins.newChangeScript() };
  await plan(coins, { ...params, outputs: [reserve] });
  return coins.build({ ...params, outputs: [reserve] });
}

async function plan(coins: Coins, params: SpendParams) {
  const inputSat = sumAmounts(await coins.candidates(params));
  return coins.plan(params).catch((error) => {
    if (!(error instanceof InsufficientFundsError)) throw error;
    const emptyWeight = weights.base + weights.output + 2 * (params.remainderScript ?? "").length;
    const neededSat =
      inputSat > 0n ? error.needed : (BigInt(emptyWeight) * params.satPerKw) / 1000n;
    throw new LndError("sweepInputsTooSmall", bitcoins(inputSat), bitcoins(neededSat));
  });
}
