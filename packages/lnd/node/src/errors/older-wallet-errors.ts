import { mempoolPrefix } from "./coin-errors.ts";
import { LndError, type LndErrorArgs, type LndErrorName } from "./index.ts";

const unknownAccount = (name: string) => `account name '${name}' not found`;
const notEligible = (point: string) => `selected outpoint not eligible for spending: ${point}`;

/** How the on-chain wallet worded its errors before lnd 0.22. Observed on 0.21.8. */
const olderTexts: { readonly [N in LndErrorName]?: (...args: LndErrorArgs<N>) => string } = {
  accountNotFound: unknownAccount,
  accountNotInScope: unknownAccount,
  coinUnknown: notEligible,
  coinUnconfirmed: notEligible,
  coinNotEligible: notEligible,
  leasedCoinUnknown: () => "unknown output",
  releasedCoinUnknown: () => "unknown output",
  outputLocked: () => "output already locked",
  unlockNotAllowed: () => "output unlock not alowed",
  noFeeRate: () => "insufficient fee",
  psbtEmpty: () => "PSBT packet must contain at least one input or output",
  // Deviates: the older wallet funds such a PSBT, which can never be published.
  psbtInputTwice: () => "selected outpoints contain duplicate values",
  psbtInputUnsigned: () => "error finalizing PSBT: PSBT is not finalizable",
  addressNotInWallet: (address) =>
    `address could not be found in the wallet database: unable to find key for addr ${address}`,
};

/** Returns an error of the wallet as releases before 0.22 word it, or undefined if that is the same. */
export function toOlderWalletError(error: LndError): LndError | undefined {
  const text = toOlderText(error);
  return text === error.message ? undefined : new LndError("refusedValue", text);
}

function toOlderText({ reason, args, message, cause }: LndError): string {
  if (cause instanceof LndError) return message.replace(cause.message, () => toOlderText(cause));
  const format = olderTexts[reason] as ((...args: readonly unknown[]) => string) | undefined;
  return format?.(...args) ?? message.replace(mempoolPrefix, "");
}
