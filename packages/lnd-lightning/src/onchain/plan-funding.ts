import { bitcoins, LndError } from "@leaderlab/lnd-node";
import { type CoinChoice, type Coins, placeholderScripts, type Sending, worthOf } from "./coins.ts";

/** Rejects with LndError when the coins do not suffice, or the fee is too high. Mirrors: lnd chanfunding.CoinSelect. */
export async function planFunding(
  coins: Coins,
  sending: Sending,
  maxFeeRatio = 0.2,
): Promise<void> {
  const present = worthOf(await coins.candidates(sending));
  const { fee, outputs } = await coins.plan(sending).catch((error) => {
    if (!isShortOfFunds(error)) throw error;
    const wanted = worthOf(sending.outputs);
    throw new LndError("noFundingCoins", bitcoins(wanted), bitcoins(present));
  });
  if (!(maxFeeRatio > 0 && maxFeeRatio <= 1))
    throw new LndError("feeRatioRange", maxFeeRatio.toFixed(2));
  const total = worthOf(outputs);
  const most = BigInt(Math.floor(Number(total) * maxFeeRatio));
  if (fee > most) throw new LndError("feeOverRatio", fee, most, total, maxFeeRatio.toFixed(2));
}

/** The most that coins can put into one output, after the fee and the reserve with so many new channels. */
export async function largestFunding(
  coins: Coins,
  choice: CoinChoice,
  newChannels: number,
): Promise<bigint> {
  const others =
    worthOf(await coins.available(choice.minConfirmations)) -
    worthOf(await coins.candidates(choice));
  const amount = coins.reserveWith(newChannels) - others;
  const kept = amount > 0n ? [{ amount, script: placeholderScripts.taproot }] : [];
  try {
    const { outputs, changeIndex } = await coins.plan({ ...choice, outputs: kept, isAll: true });
    return outputs[changeIndex]?.amount ?? 0n;
  } catch (error) {
    if (isShortOfFunds(error)) return 0n;
    throw error;
  }
}

function isShortOfFunds(error: unknown): boolean {
  return error instanceof LndError && error.reason === "insufficientFunds";
}
