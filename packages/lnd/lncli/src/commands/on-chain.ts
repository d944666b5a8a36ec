import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, stringFlag } from "../core/flag.ts";
import { feeFlags, minConfsFlag, strategyFlag, utxoFlag } from "./spending-flags.ts";

const needsMacaroon = true;
const loadCoins = () => import("../handlers/coins.ts");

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
      booleanFlag("reverse", "list the oldest first"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runListTransactions,
  },
];
