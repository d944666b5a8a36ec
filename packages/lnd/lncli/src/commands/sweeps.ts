import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag } from "../core/flag.ts";
import { feeFlags } from "./spending-flags.ts";

const category = "Wallet";
const needsMacaroon = true;
const loadSweeps = () => import("../handlers/sweeps.ts");
const closeFeeFlags = [
  integerFlag(
    "unsigned",
    "conf_target",
    "the confirmation target for the first fee rate, in blocks",
  ),
  integerFlag("unsigned", "sat_per_vbyte", "the first fee rate"),
  booleanFlag("immediate", "do not wait for the next block"),
  booleanFlag("force", "the deprecated name of --immediate"),
  integerFlag("unsigned", "budget", "the highest fee, in satoshis"),
];

/** The `wallet` subcommands for sweeps and their fees. */
export const sweepCommands: readonly Command[] = [
  {
    name: "wallet bumpfee",
    category,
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
    load: async () => (await loadSweeps()).runBumpFee,
  },
  {
    name: "wallet bumpforceclosefee",
    category,
    usage: "Bumps the fee of a force close by spending its anchor.",
    argsUsage: "channel_point",
    flags: [
      ...closeFeeFlags,
      integerFlag(
        "unsigned",
        "deadline_delta",
        "the number of blocks within which it should confirm",
      ),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadSweeps()).runBumpForceCloseFee,
  },
  {
    name: "wallet bumpclosefee",
    category,
    usage: "The deprecated name of bumpforceclosefee.",
    argsUsage: "channel_point",
    flags: closeFeeFlags,
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadSweeps()).runBumpForceCloseFee,
  },
  {
    name: "wallet estimatefeerate",
    category,
    usage: "Estimates the fee rate for a confirmation target.",
    argsUsage: "conf_target",
    needsMacaroon,
    load: async () => (await loadSweeps()).runEstimateFeeRate,
  },
  {
    name: "wallet requiredreserve",
    category,
    usage: "Shows how much the wallet keeps for bumping anchor channels.",
    flags: [integerFlag("unsigned", "additional_channels", "count this many more public channels")],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadSweeps()).runRequiredReserve,
  },
  {
    name: "wallet pendingsweeps",
    category,
    usage: "Lists the outputs that are waiting to be swept.",
    needsMacaroon,
    load: async () => (await loadSweeps()).runPendingSweeps,
  },
  {
    name: "wallet listsweeps",
    category,
    usage: "Lists the sweep transactions.",
    flags: [
      booleanFlag("verbose", "show whole transactions instead of their IDs"),
      integerFlag(
        "integer",
        "startheight",
        "the first block height to include; -1 lists only unconfirmed sweeps",
      ),
    ],
    needsMacaroon,
    load: async () => (await loadSweeps()).runListSweeps,
  },
];
