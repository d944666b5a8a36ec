import type * as lnd from "@leaderlab/proto/lnd";
import { type ErrorFormatter, parseHex, parseInteger, unchanged } from "../core/argument.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";

const hashDigits = 64;

const strategies = new Map<string, lnd.CoinSelectionStrategy>([
  ["global-config", "STRATEGY_USE_GLOBAL_CONFIG"],
  ["largest", "STRATEGY_LARGEST"],
  ["random", "STRATEGY_RANDOM"],
]);

/** Returns the request fields for `--conf_target` and `--sat_per_vbyte`. */
export function feeFields(flags: FlagValues) {
  return {
    target_conf: Number(flags.integer("conf_target")),
    sat_per_vbyte: String(flags.unsigned("sat_per_vbyte")),
  };
}

/** Returns the request fields for `--min_confs`. */
export function confirmationFields(flags: FlagValues) {
  const min_confs = Number(flags.unsigned("min_confs"));
  return { min_confs, spend_unconfirmed: min_confs === 0 };
}

/** Returns the request field for `--coin_selection_strategy`. */
export function strategyFields(flags: FlagValues) {
  const name = flags.string("coin_selection_strategy");
  const coin_selection_strategy = strategies.get(name);
  if (coin_selection_strategy === undefined) throw new LncliError(lncliTexts.coinStrategy(name));
  return { coin_selection_strategy };
}

/** Returns all of the fields above, plus `--label`. */
export function spendingFields(flags: FlagValues) {
  return {
    ...feeFields(flags),
    ...confirmationFields(flags),
    ...strategyFields(flags),
    label: flags.string("label"),
  };
}

/** Parses an outpoint of the form `txid:index`. */
export function parseOutpoint(text: string, formatError: ErrorFormatter = unchanged) {
  const [txid_str = "", index, extra] = text.split(":");
  if (index === undefined || extra !== undefined)
    throw new LncliError(formatError(lncliTexts.invalidOutpoint));
  if (txid_str.length !== hashDigits)
    throw new LncliError(formatError(lncliTexts.invalidTxid(txid_str)));
  const number = parseInteger(index, (reason) => formatError(lncliTexts.outpointIndex(reason)));
  return { txid_str, output_index: Number(BigInt.asUintN(32, number)) };
}

/** Parses the outpoints of `--utxo`. */
export function readUtxos(flags: FlagValues) {
  return flags.list("utxo").map((text) => parseOutpoint(text, lncliTexts.undecodableUtxos));
}

/** Parses a channel point of the form `txid:index`. */
export function parseChannelPoint(
  text: string,
  formatError: ErrorFormatter = lncliTexts.undecodableChannelPoint,
): lnd.ChannelPointInput {
  const [txid, index, extra] = text.split(":");
  if (!txid || !index || extra !== undefined)
    throw new LncliError(formatError(lncliTexts.invalidChannelPoint));
  const number = parseInteger(index, (reason) => formatError(lncliTexts.channelPointIndex(reason)));
  parseHash(txid, (reason) => formatError(lncliTexts.channelPointTxid(reason)));
  return { funding_txid_str: txid, output_index: Number(BigInt.asUintN(32, number)) };
}

/** Parses a txid or a block hash into wire order. Mirrors: btcd chainhash.NewHashFromStr. */
export function parseHash(text: string, formatError: ErrorFormatter = unchanged): Buffer {
  if (text.length > hashDigits) throw new LncliError(formatError(lncliTexts.hashTooLong));
  return parseHex(text.padStart(hashDigits, "0"), formatError).reverse();
}

/** Reads a channel point from flags or positional arguments. Mirrors: lncli parseChannelPoint. */
export function readChannelPoint(flags: FlagValues, args: readonly string[]) {
  const pointParts = flags.isSet("chan_point") ? flags.string("chan_point").split(":") : undefined;
  const remaining = [...args];
  const txid = flags.isSet("funding_txid") ? flags.string("funding_txid") : remaining.shift();
  // `--chan_point` takes precedence over `--funding_txid` and the positional arguments.
  const funding_txid_str = pointParts?.[0] ?? txid;
  const index = pointParts?.[1] ?? remaining.shift() ?? "0";
  if (funding_txid_str === undefined) throw new LncliError(lncliTexts.missing("funding txid"));
  const output_index = flags.isSet("output_index")
    ? flags.integer("output_index")
    : parseInteger(index);
  return { funding_txid_str, output_index: Number(output_index) };
}

/** Formats a transaction hash as a txid, which is byte-reversed. */
export function formatTxid(bytes: Uint8Array = new Uint8Array()): string {
  return Buffer.from(bytes).reverse().toString("hex");
}

/** Formats an outpoint as `txid:index`. */
export function formatOutpoint(point: lnd.OutPoint | null): string {
  return `${point?.txid_str || formatTxid(point?.txid_bytes)}:${point?.output_index ?? 0}`;
}

/** Formats a channel point as `txid:index`. */
export function formatChannelPoint(point: lnd.ChannelPoint | null): string {
  return `${formatTxid(point?.funding_txid_bytes)}:${point?.output_index ?? 0}`;
}

/**
 * Parses a JSON argument that must have the same shape (array or object) as `example`, and
 * validates each item.
 */
export function parseJsonArgument<T extends object>(
  text: string,
  example: T,
  isValidItem: (item: unknown) => boolean,
): T {
  try {
    const json = JSON.parse(text);
    const hasSameShape = typeof json === "object" && Array.isArray(json) === Array.isArray(example);
    if (hasSameShape && Object.values(json).every(isValidItem)) return json;
  } catch {
    // Fall through to the error below.
  }
  throw new LncliError(lncliTexts.invalidJson(JSON.stringify(example)));
}

/** Parses a JSON object that maps addresses to satoshis. */
export function parseAmounts(text = ""): Readonly<Record<string, number>> {
  return parseJsonArgument(text, { ADDRESS: 50_000 }, Number.isSafeInteger);
}
