import { type Flag, number, repeated, text } from "../flag.ts";

/** How a verb names a fee. */
export const feeFlags: readonly Flag[] = [
  number("integer", "conf_target", "estimate the fee for this many blocks"),
  number("unsigned", "sat_per_vbyte, sat_per_byte", "the fee rate"),
];
/** Which coins a verb may spend. */
export const minConfsFlag: Flag = {
  ...number("unsigned", "min_confs", "the confirmations that coins need"),
  initial: 1n,
};
/** In which order coins are chosen. */
export const strategyFlag: Flag = {
  ...text("coin_selection_strategy", "largest, random or global-config"),
  initial: "global-config",
};
/** Coins by name. */
export const utxoFlag: Flag = repeated("utxo", "a coin to spend, as txid:output_index");
