import { bitcoins, LndError } from "@leaderlab/lnd-node";
import {
  type CoinSelectionOptions,
  type Coins,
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
  const { fee, outputs } = await coins.plan(params).catch((error) => {
    if (!isInsufficientFunds(error)) throw error;
    const requiredSat = sumAmounts(params.outputs);
    throw new LndError("noFundingCoins", bitcoins(requiredSat), bitcoins(availableSat));
  });
  if (!(maxFeeRatio > 0 && maxFeeRatio <= 1))
    throw new LndError("feeRatioRange", maxFeeRatio.toFixed(2));
  const total = sumAmounts(outputs);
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
    });
    return outputs[changeIndex]?.amount ?? 0n;
  } catch (error) {
    if (isInsufficientFunds(error)) return 0n;
    throw error;
  }
}

function isInsufficientFunds(error: unknown): boolean {
  return error instanceof LndError && error.reason === "insufficientFunds";
}
