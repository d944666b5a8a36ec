import { bitcoins, LndError } from "@leaderlab/lnd-node";
import {
  type CoinSelectionOptions,
  type Coins,
  InsufficientFundsError,
  placeholderScripts,
  type SpendParams,
  sumAmounts,
} from "./coins.ts";

/**
 * Checks that the wallet can fund a transaction. Rejects with an `LndError` if the coins are
 * insufficient or the fee is too high. Mirrors: lnd chanfunding.CoinSelect.
 */
export async function checkFunding(
  coins: Coins,
  params: SpendParams,
  maxFeeRatio = 0.2,
): Promise<void> {
  const availableSat = sumAmounts(await coins.candidates(params));
  const {
    fee,
    outputs,
    coins: selected,
  } = await coins.plan(params).catch((error) => {
    if (!(error instanceof InsufficientFundsError)) throw error;
    // lnd adds the fee only once the coins cover the outputs.
    const outputsSat = sumAmounts(params.outputs) - sumAmounts(params.given ?? []);
    const requiredSat =
      availableSat < outputsSat ? outputsSat : error.needed - sumAmounts(params.given ?? []);
    throw new LndError("noFundingCoins", bitcoins(requiredSat), bitcoins(availableSat));
  });
  if (!(maxFeeRatio > 0 && maxFeeRatio <= 1))
    throw new LndError("feeRatioRange", maxFeeRatio.toFixed(2));
  // Once lnd has to select coins, it measures the fee against only what they pay for.
  const total = sumAmounts(outputs) - (selected.length > 0 ? sumAmounts(params.given ?? []) : 0n);
  const max = BigInt(Math.floor(Number(total) * maxFeeRatio));
  if (fee > max) throw new LndError("feeOverRatio", fee, max, total, maxFeeRatio.toFixed(2));
}

/**
 * Returns the largest amount that one output can have, after the fee and the reserve for
 * `newChannels` more channels.
 */
export async function computeMaxFunding(
  coins: Coins,
  selection: CoinSelectionOptions,
  newChannels: number,
): Promise<bigint> {
  const unselectedSat =
    sumAmounts(await coins.listAvailable(selection.minConfirmations)) -
    sumAmounts(await coins.candidates(selection));
  const amount = coins.reserveWith(newChannels) - unselectedSat;
  const reserveOutputs = amount > 0n ? [{ amount, script: placeholderScripts.taproot }] : [];
  try {
    const { outputs, changeIndex } = await coins.plan({
      ...selection,
      outputs: reserveOutputs,
      isAll: true,
      estimator: "funding",
    });
    return outputs[changeIndex]?.amount ?? 0n;
  } catch (error) {
    if (error instanceof InsufficientFundsError) return 0n;
    throw error;
  }
}
