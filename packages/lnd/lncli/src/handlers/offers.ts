import type * as lnd from "@leaderlab/proto/lnd";
import { parseHex, readUint32 } from "../core/argument.ts";
import type { CommandContext } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli createoffer` */
export const runCreateOffer = callAndPrint(
  ({ invoices }) => invoices.methods.CreateOffer,
  (call) => {
    const { flags } = call;
    const absolute_expiry = String(readExpiry(call));
    const config = readPathConfig(call);
    return {
      description: flags.string("description"),
      amount_msat: String(flags.unsigned("amt_msat")),
      absolute_expiry,
      public_node_id: flags.boolean("public_node_id"),
      ...(config && { blinded_path_config: config }),
      ...(flags.isSet("quantity_max") && { quantity_max: String(flags.unsigned("quantity_max")) }),
    };
  },
);

/** `lncli decodeoffer` */
export const runDecodeOffer = callAndPrint(
  ({ invoices }) => invoices.methods.DecodeOffer,
  (call) => ({ offer: readFlagOrArgument(call, "offer_string") }),
);

/** `lncli listoffers` */
export const runListOffers = callAndPrint(
  ({ invoices }) => invoices.methods.ListOffers,
  ({ flags }) => ({
    index_offset: String(flags.unsigned("index_offset")),
    num_max_offers: readUint32(flags, "max_offers"),
  }),
);

/** `lncli disableoffer` */
export const runDisableOffer = callAndPrint(
  ({ invoices }) => invoices.methods.DisableOffer,
  readOfferHash,
);

/** `lncli enableoffer` */
export const runEnableOffer = callAndPrint(
  ({ invoices }) => invoices.methods.EnableOffer,
  readOfferHash,
);

function readFlagOrArgument({ flags, args }: CommandContext, name: string): string {
  const value = flags.isSet(name) ? flags.string(name) : args[0];
  if (value === undefined) throw new LncliError(lncliTexts.required(name));
  return value;
}

function readOfferHash(call: CommandContext) {
  return {
    offer_hash: parseHex(readFlagOrArgument(call, "offer_hash"), lncliTexts.undecodableOfferHash),
  };
}

function readExpiry({ flags, terminal }: CommandContext): bigint {
  if (!flags.isSet("expiry")) return flags.unsigned("absolute_expiry");
  if (flags.isSet("absolute_expiry")) throw new LncliError(lncliTexts.twoExpiries);
  const durationNs = flags.duration("expiry");
  if (durationNs <= 0n) throw new LncliError(lncliTexts.expiryNotPositive);
  return (BigInt(Math.floor(terminal.clock.unixNow())) + durationNs / 1_000_000n) / 1000n;
}

function readPathConfig({ flags }: CommandContext): lnd.BlindedPathConfigInput | undefined {
  const read = (field: string, flag: string) =>
    flags.isSet(flag) && { [field]: readUint32(flags, flag) };
  const omitted = flags.list("blinded_path_omit_node").map((key) => parseHex(key));
  const config = {
    ...read("min_num_real_hops", "min_real_blinded_hops"),
    ...read("num_hops", "num_blinded_hops"),
    ...read("max_num_paths", "max_blinded_paths"),
    ...(omitted.length > 0 && { node_omission_list: omitted }),
  };
  if (Object.keys(config).length === 0) return undefined;
  if (flags.boolean("public_node_id")) throw new LncliError(lncliTexts.pathsWithNodeId);
  return config;
}
