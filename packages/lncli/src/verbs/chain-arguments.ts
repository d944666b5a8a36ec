import type * as lnd from "@leaderlab/proto/lnd";
import { integerOf, unsignedOf } from "../argument.ts";
import type { FlagValues } from "../flag.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";

const strategies = new Map<string, lnd.CoinSelectionStrategy>([
  ["global-config", "STRATEGY_USE_GLOBAL_CONFIG"],
  ["largest", "STRATEGY_LARGEST"],
  ["random", "STRATEGY_RANDOM"],
]);

/** `--conf_target` and `--sat_per_vbyte` */
export function feeOf(flags: FlagValues) {
  return {
    target_conf: Number(flags.integer("conf_target")),
    sat_per_vbyte: String(flags.unsigned("sat_per_vbyte")),
  };
}

/** `--min_confs` */
export function confirmationsOf(flags: FlagValues) {
  const min_confs = Number(flags.unsigned("min_confs"));
  return { min_confs, spend_unconfirmed: min_confs === 0 };
}

/** `--coin_selection_strategy` */
export function strategyOf(flags: FlagValues) {
  const name = flags.string("coin_selection_strategy");
  const coin_selection_strategy = strategies.get(name);
  if (coin_selection_strategy === undefined) throw new LncliError(lncliTexts.coinStrategy(name));
  return { coin_selection_strategy };
}

/** All of these, and `--label`. */
export function spendingOf(flags: FlagValues) {
  return {
    ...feeOf(flags),
    ...confirmationsOf(flags),
    ...strategyOf(flags),
    label: flags.string("label"),
  };
}

/** Reads `txid:index`. */
export function outpointOf(text: string) {
  const [txid_str = "", index, more] = text.split(":");
  if (index === undefined || more !== undefined) throw new LncliError(lncliTexts.outpointForm);
  return { txid_str, output_index: Number(unsignedOf(index)) };
}

/** The same as a channel's point. */
export function pointOf(text: string): lnd.ChannelPointInput {
  const { txid_str, output_index } = outpointOf(text);
  return { funding_txid_str: txid_str, output_index };
}

/** A channel's point, as flags or as arguments. Mirrors: lncli parseChannelPoint. */
export function channelPointOf(flags: FlagValues, rest: readonly string[]) {
  const whole = flags.isSet("chan_point") ? flags.string("chan_point").split(":") : undefined;
  const left = [...rest];
  const txid = flags.isSet("funding_txid") ? flags.string("funding_txid") : left.shift();
  const [funding_txid_str = txid, index = left.shift() ?? "0"] = whole ?? [];
  if (funding_txid_str === undefined) throw new LncliError(lncliTexts.missing("funding txid"));
  const output_index = flags.isSet("output_index")
    ? flags.integer("output_index")
    : integerOf(index);
  return { funding_txid_str, output_index: Number(output_index) };
}

/** A transaction's id as it is shown. */
export function txidOf(bytes: Uint8Array = new Uint8Array()): string {
  return Buffer.from(bytes).reverse().toString("hex");
}

/** A channel's point as `txid:index`. */
export function pointText(point: lnd.ChannelPoint | null): string {
  return `${txidOf(point?.funding_txid_bytes)}:${point?.output_index ?? 0}`;
}

/** Reads a JSON list or object, as the example is, whose items all fit. */
export function jsonOf<T extends object>(
  text: string,
  example: T,
  fits: (item: unknown) => boolean,
): T {
  try {
    const json = JSON.parse(text);
    const isLike = typeof json === "object" && Array.isArray(json) === Array.isArray(example);
    if (isLike && Object.values(json).every(fits)) return json;
  } catch {
    // Refused below.
  }
  throw new LncliError(lncliTexts.invalidJson(JSON.stringify(example)));
}

/** Satoshis by address, from JSON. */
export function amountsOf(text = ""): Readonly<Record<string, number>> {
  return jsonOf(text, { ADDRESS: 50_000 }, Number.isSafeInteger);
}
