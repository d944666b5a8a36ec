import { number, text, yes } from "../flag.ts";
import type { Verb } from "../verb.ts";
import { feeFlags, minConfsFlag, strategyFlag, utxoFlag } from "./spending-flags.ts";

const needsMacaroon = true;
const loadCoins = () => import("../verbs/coins.ts");
const loadKit = () => import("../verbs/wallet-kit.ts");

/** The verbs about coins and transactions. */
export const coinVerbs: readonly Verb[] = [
  {
    name: "sendcoins",
    category: "On-chain",
    usage: "Sends coins to an address.",
    takes: "addr amt",
    flags: [
      text("addr", "the address"),
      number("integer", "amt", "the amount in satoshis"),
      yes("sweepall", "everything"),
      yes("force, f", "no confirmation"),
      text("label", "a note"),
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
    takes: "send-json-string",
    flags: [...feeFlags, minConfsFlag, strategyFlag, text("label", "a note")],
    needsMacaroon,
    load: async () => (await loadCoins()).runSendMany,
  },
  {
    name: "estimatefee",
    category: "On-chain",
    usage: "Shows what sending to several addresses would cost.",
    takes: "send-json-string",
    flags: [number("integer", "conf_target", "within this many blocks"), strategyFlag, utxoFlag],
    needsMacaroon,
    load: async () => (await loadCoins()).runEstimateFee,
  },
  {
    name: "listunspent",
    category: "On-chain",
    usage: "Lists the coins of the wallet.",
    takes: "[min-confs [max-confs]]",
    flags: [
      number("integer", "min_confs", "the fewest confirmations"),
      number("integer", "max_confs", "the most confirmations"),
      yes("unconfirmed_only", "only unconfirmed coins"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runListUnspent,
  },
  {
    name: "listchaintxns",
    category: "On-chain",
    usage: "Lists the transactions of the wallet.",
    flags: [
      number("integer", "start_height", "from this block on"),
      number("integer", "end_height", "until this block; -1 includes unconfirmed ones"),
      number("unsigned", "index_offset", "skip this many"),
      number("unsigned", "max_transactions", "list at most this many"),
    ],
    needsMacaroon,
    load: async () => (await loadCoins()).runListTransactions,
  },
  {
    name: "wallet bumpfee",
    category: "Wallet",
    usage: "Pays a higher fee for an unconfirmed output.",
    takes: "outpoint",
    flags: [
      ...feeFlags,
      yes("immediate, force", "do not wait for the next block"),
      number("unsigned", "budget", "the highest fee, in satoshis"),
      number("unsigned", "deadline_delta", "the blocks in which it should confirm"),
    ],
    needsMacaroon,
    load: async () => (await loadKit()).runBumpFee,
  },
  {
    name: "wallet psbt fund",
    category: "Wallet",
    usage: "Adds coins to a PSBT, and leases them.",
    flags: [
      text("template_psbt", "a PSBT, in base64"),
      text("outputs", "or amounts by address, as JSON"),
      text("inputs", "and a JSON list of txid:output_index"),
      ...feeFlags,
      minConfsFlag,
      strategyFlag,
    ],
    needsMacaroon,
    load: async () => (await loadKit()).runFundPsbt,
  },
  {
    name: "wallet psbt finalize",
    category: "Wallet",
    usage: "Signs a PSBT, and extracts its transaction.",
    takes: "funded_psbt",
    flags: [text("funded_psbt", "the PSBT, in base64")],
    needsMacaroon,
    load: async () => (await loadKit()).runFinalizePsbt,
  },
];
