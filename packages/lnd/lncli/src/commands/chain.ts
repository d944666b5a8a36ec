import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, stringFlag } from "../core/flag.ts";

const category = "On-chain";
const needsMacaroon = true;
const loadChain = () => import("../handlers/chain.ts");

/** The `chain` subcommands. */
export const chainCommands: readonly Command[] = [
  {
    name: "chain getbestblock",
    category,
    usage: "Shows the hash and height of the latest block.",
    needsMacaroon,
    load: async () => (await loadChain()).runGetBestBlock,
  },
  {
    name: "chain getblockhash",
    category,
    usage: "Shows the hash of the block at a height.",
    argsUsage: "height",
    flags: [integerFlag("integer", "height", "the block's height")],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadChain()).runGetBlockHash,
  },
  {
    name: "chain getblockheader",
    category,
    usage: "Shows a block's serialized header.",
    argsUsage: "hash",
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadChain()).runGetBlockHeader,
  },
  {
    name: "chain getblock",
    category,
    usage: "Shows a block.",
    argsUsage: "hash",
    flags: [
      stringFlag("hash", "the block's hash"),
      booleanFlag("verbose", "include its transactions"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadChain()).runGetBlock,
  },
];
