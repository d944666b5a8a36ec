import type { Command } from "../core/command.ts";
import { integerFlag, stringFlag } from "../core/flag.ts";
import { feeFlags, minConfsFlag, strategyFlag } from "./spending-flags.ts";

const category = "Wallet";
const needsMacaroon = true;
const loadPsbt = () => import("../handlers/psbt.ts");
const fundingFlags = [
  stringFlag("account", "the account to take coins from"),
  stringFlag("change_type", "p2tr for a taproot change output"),
];

/** The `wallet psbt` subcommands. */
export const psbtCommands: readonly Command[] = [
  {
    name: "wallet psbt fund",
    category,
    usage: "Adds coins to a PSBT, and leases them.",
    flags: [
      stringFlag("template_psbt", "a PSBT, in base64"),
      stringFlag("outputs", "a JSON object of amounts by address, instead of a template"),
      stringFlag("inputs", "a JSON array of inputs, each as txid:output_index"),
      ...feeFlags,
      integerFlag("unsigned", "sat_per_kw", "the fee rate in sat per 1,000 weight units"),
      ...fundingFlags,
      minConfsFlag,
      strategyFlag,
      {
        names: ["max_fee_ratio"],
        kind: "float",
        usage: "the highest ratio of the fee to the outputs; default: 0.2",
      },
    ],
    needsMacaroon,
    load: async () => (await loadPsbt()).runFundPsbt,
  },
  {
    name: "wallet psbt finalize",
    category,
    usage: "Signs a PSBT, and extracts its transaction.",
    argsUsage: "funded_psbt",
    flags: [
      stringFlag("funded_psbt", "the PSBT, in base64"),
      stringFlag("account", "the account that signs"),
    ],
    needsMacaroon,
    load: async () => (await loadPsbt()).runFinalizePsbt,
  },
  {
    name: "wallet psbt fundtemplate",
    category,
    usage: "Adds coins to a PSBT that may already have inputs.",
    flags: [
      stringFlag("template_psbt", "a PSBT, in base64"),
      stringFlag(
        "outputs",
        "a JSON array of outputs, each as address:amount, instead of a template",
      ),
      stringFlag("inputs", "a JSON array of inputs, each as txid:output_index"),
      ...feeFlags,
      ...fundingFlags,
      {
        ...integerFlag(
          "integer",
          "change_output_index",
          "the output that gets the change; -1 adds one",
        ),
        defaultValue: -1n,
      },
      minConfsFlag,
      strategyFlag,
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadPsbt()).runFundTemplate,
  },
  {
    name: "wallet psbt sign",
    category,
    usage: "Signs the wallet's inputs of a PSBT without finalizing it.",
    argsUsage: "funded_psbt",
    flags: [stringFlag("funded_psbt", "the PSBT, in base64")],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadPsbt()).runSignPsbt,
  },
];
