import { type Flag, integerFlag, listFlag, stringFlag } from "../core/flag.ts";

/** Flags that set the on-chain fee. */
export const feeFlags: readonly Flag[] = [
  integerFlag("integer", "conf_target", "the confirmation target for fee estimation, in blocks"),
  integerFlag("unsigned", "sat_per_vbyte", "the fee rate"),
];
/** Restricts coin selection to confirmed coins. */
export const minConfsFlag: Flag = {
  ...integerFlag("unsigned", "min_confs", "the minimum number of confirmations of each input"),
  defaultValue: 1n,
};
/** Chooses the coin selection strategy. */
export const strategyFlag: Flag = {
  ...stringFlag("coin_selection_strategy", "largest, random or global-config"),
  defaultValue: "global-config",
};
/** Selects specific coins. */
export const utxoFlag: Flag = listFlag("utxo", "a coin to spend, as txid:output_index");
