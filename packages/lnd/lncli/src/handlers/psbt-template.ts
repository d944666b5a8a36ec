import { addressToScript, createPsbt } from "@leaderlab/ledger/wire";
import { parseBase64, parseInteger } from "../core/argument.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { parseJsonArgument, parseOutpoint } from "./chain-arguments.ts";

const { errorParsing } = lncliTexts;

/** Returns the PSBT of `--template_psbt`, or creates one from `--inputs` and `--outputs`. */
export function readTemplate(flags: FlagValues): Buffer {
  if (flags.isSet("template_psbt") && (flags.isSet("inputs") || flags.isSet("outputs"))) {
    throw new LncliError(lncliTexts.conflict("template_psbt and inputs/outputs flags"));
  }
  if (flags.string("template_psbt")) return parseBase64(flags.string("template_psbt"));
  if (!flags.string("inputs") && !flags.string("outputs"))
    throw new LncliError(lncliTexts.templateMissing);
  const outputs = parseList(flags.string("outputs"), "ADDRESS:50000").map(parseOutput);
  const inputs = readInputs(flags).map(({ txid_str, output_index }) => ({
    txid: txid_str,
    index: output_index,
  }));
  try {
    return Buffer.from(createPsbt({ inputs, outputs }));
  } catch (error) {
    throw new LncliError(lncliTexts.invalidTemplate((error as Error).message));
  }
}

/** Parses the outpoints of `--inputs`. */
export function readInputs(flags: FlagValues) {
  return parseList(flags.string("inputs"), "TXID:0").map((text, index) =>
    parseOutpoint(text, errorParsing(`UTXO outpoint ${index}`)),
  );
}

function parseList(json: string, example: string): readonly string[] {
  return parseJsonArgument(json || "[]", [example], (item) => typeof item === "string");
}

function parseOutput(text: string, index: number) {
  const [address = "", sats, extra] = text.split(":");
  if (sats === undefined || extra !== undefined)
    throw new LncliError(lncliTexts.outputFormat(index));
  const amount = parseInteger(sats, errorParsing(`amount at index ${index}`));
  const script = addressToScript(address);
  if (script === undefined) throw new LncliError(lncliTexts.outputAddress(index));
  return { amount, script };
}
