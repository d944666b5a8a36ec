import { walletKit } from "@leaderlab/proto/lnd";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import { printJson } from "../print-reply.ts";
import type { RunVerb } from "../verb.ts";
import { callAndPrint } from "./call-and-print.ts";
import {
  amountsOf,
  confirmationsOf,
  feeOf,
  jsonOf,
  outpointOf,
  strategyOf,
} from "./chain-arguments.ts";

const { methods } = walletKit;
const defaultTarget = 6;

/** `lncli wallet bumpfee` */
export const runBumpFee = callAndPrint(
  () => methods.BumpFee,
  ({ flags, rest: [point], showHelp }) => {
    if (point === undefined) return showHelp();
    return {
      ...feeOf(flags),
      outpoint: outpointOf(point),
      immediate: flags.boolean("immediate"),
      budget: String(flags.unsigned("budget")),
      deadline_delta: Number(flags.unsigned("deadline_delta")),
    };
  },
);

/** `lncli wallet psbt fund` */
export const runFundPsbt: RunVerb = async ({ flags, connection, terminal, showHelp }) => {
  if (flags.count === 0) return showHelp();
  const { target_conf, sat_per_vbyte } = feeOf(flags);
  if (target_conf !== 0 && sat_per_vbyte !== "0") throw new LncliError(lncliTexts.psbtFee);
  const inputs = jsonOf(
    flags.string("inputs") || "[]",
    ["TXID:0"],
    (item) => typeof item === "string",
  );
  const raw = {
    inputs: inputs.map(outpointOf),
    outputs: amountsOf(flags.string("outputs") || "{}"),
  };
  const psbt = Buffer.from(flags.string("template_psbt"), "base64");
  const request = {
    ...(psbt.length > 0 ? { psbt } : { raw }),
    ...(sat_per_vbyte === "0" ? { target_conf: target_conf || defaultTarget } : { sat_per_vbyte }),
    ...confirmationsOf(flags),
    ...strategyOf(flags),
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
export const runFinalizePsbt: RunVerb = async ({ flags, rest, connection, terminal, showHelp }) => {
  const text = flags.string("funded_psbt") || rest[0];
  if (text === undefined) return showHelp();
  const request = { funded_psbt: Buffer.from(text, "base64") };
  const reply = await connection.unary(methods.FinalizePsbt, request, terminal.cancelOnSignal());
  printJson(terminal, {
    psbt: reply.signed_psbt.toString("base64"),
    final_tx: reply.raw_final_tx.toString("hex"),
  });
};
