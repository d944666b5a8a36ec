import { walletKit } from "@leaderlab/proto/lnd";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import {
  confirmationFields,
  feeFields,
  parseAmounts,
  parseJsonArgument,
  parseOutpoint,
  strategyFields,
} from "./chain-arguments.ts";

const { methods } = walletKit;
const defaultConfTarget = 6;

/** `lncli wallet bumpfee` */
export const runBumpFee = callAndPrint(
  () => methods.BumpFee,
  ({ flags, args: [point], showHelp }) => {
    if (point === undefined) return showHelp();
    return {
      ...feeFields(flags),
      outpoint: parseOutpoint(point),
      immediate: flags.boolean("immediate"),
      budget: String(flags.unsigned("budget")),
      deadline_delta: Number(flags.unsigned("deadline_delta")),
    };
  },
);

/** `lncli wallet psbt fund` */
export const runFundPsbt: CommandHandler = async ({ flags, connection, terminal, showHelp }) => {
  if (flags.count === 0) return showHelp();
  const { target_conf, sat_per_vbyte } = feeFields(flags);
  if (target_conf !== 0 && sat_per_vbyte !== "0") throw new LncliError(lncliTexts.psbtFee);
  const inputs = parseJsonArgument(
    flags.string("inputs") || "[]",
    ["TXID:0"],
    (item) => typeof item === "string",
  );
  const raw = {
    inputs: inputs.map(parseOutpoint),
    outputs: parseAmounts(flags.string("outputs") || "{}"),
  };
  const psbt = Buffer.from(flags.string("template_psbt"), "base64");
  const request = {
    ...(psbt.length > 0 ? { psbt } : { raw }),
    ...(sat_per_vbyte === "0"
      ? { target_conf: target_conf || defaultConfTarget }
      : { sat_per_vbyte }),
    ...confirmationFields(flags),
    ...strategyFields(flags),
  };
  const reply = await connection.unary(methods.FundPsbt, request, terminal.cancelOnSignal());
  printJson(terminal, {
    psbt: reply.funded_psbt.toString("base64"),
    change_output_index: reply.change_output_index,
    locks: reply.locked_utxos.map(({ id, outpoint, expiration, pk_script, value }) => ({
      id: id.toString("hex"),
      outpoint: `${outpoint?.txid_str}:${outpoint?.output_index}`,
      expiration: Number(expiration),
      pk_script: pk_script.toString("base64"),
      value: Number(value),
    })),
  });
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
  const request = { funded_psbt: Buffer.from(text, "base64") };
  const reply = await connection.unary(methods.FinalizePsbt, request, terminal.cancelOnSignal());
  printJson(terminal, {
    psbt: reply.signed_psbt.toString("base64"),
    final_tx: reply.raw_final_tx.toString("hex"),
  });
};
