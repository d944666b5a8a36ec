import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, stringFlag } from "../core/flag.ts";
import { feeFlags, minConfsFlag, strategyFlag, utxoFlag } from "./spending-flags.ts";

const needsMacaroon = true;
const loadCoins = () => import("../handlers/coins.ts");
const loadWalletKit = () => import("../handlers/wallet-kit.ts");

/** Commands for on-chain funds and transactions. */
export const onChainCommands: readonly Command[] = [
  {
    name: "sendcoins",
    category: "On-chain",
    usage: "Sends coins to an address.",
    argsUsage: "addr amt",
    flags: [
      stringFlag("addr", "the address"),
      integerFlag("integer", "amt", "the amount in satoshis"),
      booleanFlag("sweepall", "send the whole balance"),
      booleanFlag("force, f", "do not ask for confirmation"),
      stringFlag("label", "a label for the transaction"),
      ...feeFlags,
      minConfsFlag,
      strategyFlag,
      utxoFlag,
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runSendCoins,
  },
  {
    name: "sendmany",
    category: "On-chain",
    usage: "Sends coins to several addresses.",
    argsUsage: "send-json-string",
    flags: [
      ...feeFlags,
      minConfsFlag,
      strategyFlag,
      stringFlag("label", "a label for the transaction"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runSendMany,
  },
  {
    name: "estimatefee",
    category: "On-chain",
    usage: "Estimates the fee for sending to several addresses.",
    argsUsage: "send-json-string",
    flags: [
      integerFlag("integer", "conf_target", "the confirmation target, in blocks"),
      strategyFlag,
      utxoFlag,
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runEstimateFee,
  },
  {
    name: "listunspent",
    category: "On-chain",
    usage: "Lists the wallet's unspent outputs.",
    argsUsage: "[min-confs [max-confs]]",
    flags: [
      integerFlag("integer", "min_confs", "the minimum number of confirmations"),
      integerFlag("integer", "max_confs", "the maximum number of confirmations"),
      booleanFlag("unconfirmed_only", "only unconfirmed coins"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runListUnspent,
  },
  {
    name: "listchaintxns",
    category: "On-chain",
    usage: "Lists the wallet's transactions.",
    flags: [
      integerFlag("integer", "start_height", "the first block height to include"),
      integerFlag(
        "integer",
        "end_height",
        "the last block height to include; -1 includes unconfirmed transactions",
      ),
      integerFlag("unsigned", "index_offset", "the number of entries to skip"),
      integerFlag("unsigned", "max_transactions", "the maximum number of entries to list"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runListTransactions,
  },
  {
    name: "wallet bumpfee",
    category: "Wallet",
    usage: "Bumps the fee of an unconfirmed output.",
    argsUsage: "outpoint",
    flags: [
      ...feeFlags,
      booleanFlag("immediate, force", "do not wait for the next block"),
      integerFlag("unsigned", "budget", "the highest fee, in satoshis"),
      integerFlag(
        "unsigned",
        "deadline_delta",
        "the number of blocks within which it should confirm",
      ),
    ],
    needsMacaroon,
    load: async () => (await loadWalletKit()).runBumpFee,
  },
  {
    name: "wallet psbt fund",
    category: "Wallet",
    usage: "Adds coins to a PSBT, and leases them.",
    flags: [
      stringFlag("template_psbt", "a PSBT, in base64"),
      stringFlag("outputs", "a JSON object of amounts by address, instead of a template"),
      stringFlag("inputs", "a JSON array of inputs, each as txid:output_index"),
      ...feeFlags,
      minConfsFlag,
      strategyFlag,
    ],
    needsMacaroon,
    load: async () => (await loadWalletKit()).runFundPsbt,
  },
  {
    name: "wallet psbt finalize",
    category: "Wallet",
    usage: "Signs a PSBT, and extracts its transaction.",
    argsUsage: "funded_psbt",
    flags: [stringFlag("funded_psbt", "the PSBT, in base64")],
    needsMacaroon,
    load: async () => (await loadWalletKit()).runFinalizePsbt,
  },
];
