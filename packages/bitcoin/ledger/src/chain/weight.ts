import type { TxOutput } from "./transaction.ts";

/**
 * Selects one of the size estimators, which differ by a few weight units. `wallet` is btcwallet's
 * and sizes payments and PSBTs, `funding` sizes channel openings, and `sweep` sizes sweeps.
 * `bitcoind` counts on short signatures.
 */
export type SizeEstimator = "wallet" | "funding" | "sweep" | "bitcoind";

/** The weight of the version, the input and output counts, and the locktime. */
export const baseWeight = 40n;
/** The weight of the segwit marker and flag. */
export const segwitWeight = 2n;
/** The weight of an input without its signature script and witness. */
export const inputWeight = 164n;

const emptyWitness = 1n;
const taprootWitness = { wallet: 67n, funding: 66n, sweep: 67n, bitcoind: 67n } as const;
const keyHashWitness = 109n;
const keyHashScriptWeight = 428n;
/** The signature script of a nested input. lnd's sweeper sizes it as that of a nested P2WSH. */
const nestedScriptWeight = { wallet: 92n, funding: 92n, sweep: 140n, bitcoind: 92n } as const;

/** Returns an output's weight: 8 bytes of amount, 1 of script length, and the script. */
export function outputWeight({ script }: Pick<TxOutput, "script">): bigint {
  return BigInt(4 * (9 + script.length / 2));
}

/** Returns the worst-case weight of a single-key input that spends this script. */
export function keySpendWeight(script: string, estimator: SizeEstimator): bigint {
  const isTaproot = script.startsWith("5120");
  if (isTaproot) return inputWeight + taprootWitness[estimator];
  const savedBytes = estimator === "bitcoind" ? 1n : 0n;
  const isLegacy = script.startsWith("76a914");
  if (isLegacy) return inputWeight + keyHashScriptWeight - 4n * savedBytes + emptyWitness;
  const isNested = script.startsWith("a914");
  return (
    inputWeight + keyHashWitness - savedBytes + (isNested ? nestedScriptWeight[estimator] : 0n)
  );
}

/** Returns the fee for a weight, at a rate in satoshis per 1000 weight units. */
export function feeForWeight(satPerKw: bigint, weight: bigint, estimator?: SizeEstimator): bigint {
  return ((estimator === "wallet" ? roundUpToVbytes(weight) : weight) * satPerKw) / 1000n;
}

/** Rounds a weight up to that of whole virtual bytes. */
export function roundUpToVbytes(weight: bigint): bigint {
  return ((weight + 3n) / 4n) * 4n;
}

/** Returns the smallest amount that nodes relay in an output with this script. */
export function dustThreshold(script: string): bigint {
  const isSegwit = /^(00|5[1-9a-f]|60)/.test(script);
  // An output is dust if creating and spending it at this rate costs more than it is worth.
  const dustSatPerVbyte = 3n;
  const outputVbytes = BigInt(script.length / 2 + 9);
  const inputVbytes = isSegwit ? 67n : 148n;
  return dustSatPerVbyte * (outputVbytes + inputVbytes);
}

/** Orders outputs by amount, then by script. Mirrors: BIP 69. */
export function compareOutputs(a: TxOutput, b: TxOutput): number {
  return Number(a.amount - b.amount) || Number(a.script > b.script) - Number(a.script < b.script);
}
