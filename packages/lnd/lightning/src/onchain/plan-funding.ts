import { bitcoins, hasChange, LndError, type LndRelease } from "@leaderlab/lnd-node";
import { type Coins, sumAmounts } from "./coins.ts";
import {
  type CoinSelectionOptions,
  InsufficientFundsError,
  placeholderScripts,
  type SpendParams,
} from "./spend-params.ts";

/**
 * Checks that the wallet can fund a transaction. Rejects with an `LndError` if the coins are
 * insufficient or the fee is too high. Mirrors: lnd chanfunding.CoinSelect.
 */
export async function checkFunding(
  { coins, release }: { readonly coins: Coins; readonly release: LndRelease },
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
  const [limit, reason] = hasChange(release, "maxFeeRatio")
    ? ([5, "feeRatioRange"] as const)
    : ([1, "narrowFeeRatioRange"] as const);
  if (!(maxFeeRatio > 0 && maxFeeRatio <= limit))
    throw new LndError(reason, maxFeeRatio.toFixed(2));
  // Once lnd has to select coins, it measures the fee against only what they pay for.
  const total = sumAmounts(outputs) - (selected.length > 0 ? sumAmounts(params.given ?? []) : 0n);
  const max = BigInt(Math.floor(Number(total) * maxFeeRatio));
  if (fee > max) throw new LndError("feeOverRatio", fee, max, total, maxFeeRatio.toFixed(2));
}

/** Returns the error that wraps a failure to select coins for a PSBT. */
export function getSelectionError(release: LndRelease, hasInputs = false) {
  if (hasChange(release, "newWallet")) return "psbtFunds";
  return hasInputs ? "psbtInputsTooSmall" : "psbtWithoutCoins";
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
  const candidates = await coins.candidates(selection);
  const availableSat = sumAmounts(await coins.listAvailable(selection.minConfirmations));
  const spendableSat = availableSat - coins.reserveWith(newChannels);
  // The smallest coins stay in the wallet if they are part of the reserve anyway.
  const from = [];
  let amount = -spendableSat;
  for (const coin of candidates.toSorted((a, b) => Number(b.amount - a.amount))) {
    if (amount >= 0n && from.length > 0) break;
    from.push(coin);
    amount += coin.amount;
  }
  const reserveOutputs = amount > 0n ? [{ amount, script: placeholderScripts.taproot }] : [];
  try {
    const { outputs, changeIndex } = await coins.plan({
      ...selection,
      from,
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
