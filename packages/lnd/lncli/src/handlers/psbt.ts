import { walletKit, type walletrpc } from "@leaderlab/proto/lnd";
import { parseBase64, requireArguments } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndFormat } from "./call-and-print.ts";
import { confirmationFields, feeFields, parseAmounts, strategyFields } from "./chain-arguments.ts";
import { formatLease } from "./leases.ts";
import { readInputs, readTemplate } from "./psbt-template.ts";

const { methods } = walletKit;
const defaultConfTarget = 6;
const defaultMaxFeeRatio = 0.2;

/** `lncli wallet psbt fund` */
export const runFundPsbt: CommandHandler = async ({ flags, connection, terminal, showHelp }) => {
  if (flags.count === 0) return showHelp();
  if (["conf_target", "sat_per_vbyte", "sat_per_kw"].filter((name) => flags.isSet(name)).length > 1)
    throw new LncliError(lncliTexts.psbtFee);
  const satPerKw = flags.unsigned("sat_per_kw");
  const raw = {
    inputs: readInputs(flags),
    outputs: parseAmounts(flags.string("outputs") || "{}"),
  };
  const psbt = Buffer.from(flags.string("template_psbt"), "base64");
  const request = {
    ...(psbt.length > 0 ? { psbt } : { raw }),
    ...(satPerKw > 0n ? { sat_per_kw: String(satPerKw) } : psbtFeeFields(flags)),
    ...fundingFields(flags),
    ...confirmationFields(flags),
    ...strategyFields(flags),
    max_fee_ratio: flags.isSet("max_fee_ratio") ? flags.float("max_fee_ratio") : defaultMaxFeeRatio,
  };
  const reply = await connection.unary(methods.FundPsbt, request, terminal.cancelOnSignal());
  printJson(terminal, formatFunded(reply));
};

/** `lncli wallet psbt finalize` */
export const runFinalizePsbt: CommandHandler = async ({
  flags,
  args,
  connection,
  terminal,
  showHelp,
}) => {
  const text = flags.string("funded_psbt") || args[0];
  if (text === undefined) return showHelp();
  const request = { funded_psbt: Buffer.from(text, "base64"), account: flags.string("account") };
  const reply = await connection.unary(methods.FinalizePsbt, request, terminal.cancelOnSignal());
  printJson(terminal, {
    psbt: reply.signed_psbt.toString("base64"),
    final_tx: reply.raw_final_tx.toString("hex"),
  });
};

/** `lncli wallet psbt sign` */
export const runSignPsbt = callAndFormat(
  methods.SignPsbt,
  (call) => {
    if (call.args.length > 1) return call.showHelp();
    return { funded_psbt: parseBase64(requireArguments(call, "funded_psbt").funded_psbt) };
  },
  ({ signed_psbt, signed_inputs }) => ({
    psbt: signed_psbt.toString("base64"),
    signed_input_indexes: signed_inputs.length > 0 ? signed_inputs : null,
  }),
);

/** `lncli wallet psbt fundtemplate` */
export const runFundTemplate = callAndFormat(
  methods.FundPsbt,
  ({ flags, showHelp }) => {
    if (flags.count === 0) return showHelp();
    const psbt = readTemplate(flags);
    const strategy = strategyFields(flags);
    if (flags.isSet("conf_target") && flags.isSet("sat_per_vbyte"))
      throw new LncliError(lncliTexts.conflict("conf_target and sat_per_vbyte"));
    const index = Number(flags.integer("change_output_index"));
    if (index < -1) throw new LncliError(lncliTexts.changeIndex(index));
    return {
      coin_select: { psbt, ...(index < 0 ? { add: true } : { existing_output_index: index }) },
      ...fundingFields(flags),
      ...psbtFeeFields(flags),
      ...confirmationFields(flags),
      ...strategy,
    };
  },
  formatFunded,
);

function fundingFields(flags: FlagValues) {
  const account = flags.string("account");
  if (!flags.isSet("change_type")) return { account };
  const type = flags.string("change_type");
  if (type !== "p2tr") throw new LncliError(lncliTexts.changeType(type));
  return { account, change_type: "CHANGE_ADDRESS_TYPE_P2TR" as const };
}

function psbtFeeFields(flags: FlagValues) {
  const { target_conf, sat_per_vbyte } = feeFields(flags);
  if (sat_per_vbyte !== "0") return { sat_per_vbyte };
  if (!flags.isSet("conf_target")) return { target_conf: defaultConfTarget };
  return target_conf === 0 ? {} : { target_conf };
}

function formatFunded({
  funded_psbt,
  change_output_index,
  locked_utxos,
}: walletrpc.FundPsbtResponse) {
  return {
    psbt: funded_psbt.toString("base64"),
    change_output_index,
    locks: locked_utxos.map(formatLease),
  };
}
