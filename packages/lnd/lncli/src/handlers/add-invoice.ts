import type * as lnd from "@leaderlab/proto/lnd";
import { parseHex, parseInteger, parseUnsigned } from "../core/argument.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli addinvoice` */
export const runAddInvoice = callAndPrint(
  ({ lightning }) => lightning.methods.AddInvoice,
  ({ flags, args }) => {
    const { amt, remaining } = takeAmount(flags, args);
    const hex = flags.isSet("preimage") ? flags.string("preimage") : (remaining[0] ?? "");
    const r_preimage = parseHex(hex, lncliTexts.unparsablePreimage);
    const description_hash = parseDescriptionHash(flags);
    if (flags.isSet("private") && flags.isSet("blind")) {
      throw new LncliError(lncliTexts.hintsAndBlindedPaths);
    }
    const blinded_path_config = parseBlindedPathConfig(flags);
    return {
      ...invoiceTerms(flags),
      r_preimage,
      value: amt,
      description_hash,
      is_amp: flags.boolean("amp"),
      is_blinded: flags.boolean("blind"),
      ...(blinded_path_config !== undefined && { blinded_path_config }),
    };
  },
);

/** `lncli addholdinvoice` */
export const runAddHoldInvoice = callAndPrint(
  ({ invoices }) => invoices.methods.AddHoldInvoice,
  ({ flags, args, showHelp }) => {
    const [hex, ...others] = args;
    if (hex === undefined) return showHelp();
    const hash = parseHex(hex, lncliTexts.unparsableHash);
    const { amt } = takeAmount(flags, others);
    const description_hash = parseDescriptionHash(flags);
    return { ...invoiceTerms(flags), hash, value: amt, description_hash };
  },
);

/** Returns the amount and the remaining arguments. */
function takeAmount(flags: FlagValues, args: readonly string[]) {
  const [first, ...remaining] = args;
  const hasAmountFlag = flags.isSet("amt") || flags.isSet("amt_msat");
  if (hasAmountFlag || first === undefined) {
    return { amt: String(flags.integer("amt")), remaining: args };
  }
  return { amt: String(parseInteger(first, lncliTexts.undecodableAmount)), remaining };
}

function invoiceTerms(flags: FlagValues) {
  return {
    memo: flags.string("memo"),
    value_msat: String(flags.integer("amt_msat")),
    fallback_addr: flags.string("fallback_addr"),
    expiry: String(flags.integer("expiry")),
    cltv_expiry: String(flags.unsigned("cltv_expiry_delta")),
    private: flags.boolean("private"),
  };
}

function parseDescriptionHash(flags: FlagValues): Buffer {
  return parseHex(flags.string("description_hash"), lncliTexts.unparsableDescriptionHash);
}

const blindedFlags = [
  "min_real_blinded_hops",
  "num_blinded_hops",
  "max_blinded_paths",
  "blinded_path_omit_node",
  "blinded_path_incoming_channel_list",
] as const;

/** Mirrors: lncli parseBlindedPathCfg. */
function parseBlindedPathConfig(flags: FlagValues): lnd.BlindedPathConfigInput | undefined {
  const formatError = lncliTexts.unparsableBlindedPaths;
  if (!flags.boolean("blind")) {
    if (!blindedFlags.some((name) => flags.isSet(name))) return undefined;
    throw new LncliError(formatError(lncliTexts.blindedOptionsWithoutBlind));
  }
  const [minimum, hops, paths, , channels] = blindedFlags;
  const count = (name: typeof minimum | typeof hops | typeof paths) =>
    flags.isSet(name) ? Number(BigInt.asUintN(32, flags.unsigned(name))) : undefined;
  return {
    min_num_real_hops: count(minimum),
    num_hops: count(hops),
    max_num_paths: count(paths),
    node_omission_list: flags
      .list("blinded_path_omit_node")
      .map((key) => parseHex(key, formatError)),
    incoming_channel_list: flags.isSet(channels)
      ? flags
          .string(channels)
          .split(",")
          .map((id) => String(parseUnsigned(id, formatError)))
      : [],
  };
}
