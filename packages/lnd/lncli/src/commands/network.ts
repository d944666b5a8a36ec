import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, stringFlag } from "../core/flag.ts";
import { authProofFlag } from "./channels.ts";
import { simpleCall } from "./simple-call.ts";

const needsMacaroon = true;
const channels = "Channels";
const peers = "Peers";
const loadPeers = () => import("../handlers/peers.ts");
const loadRoutes = () => import("../handlers/routes.ts");

/** Commands for peers and graph lookups. */
export const networkCommands: readonly Command[] = [
  {
    name: "connect",
    category: peers,
    usage: "Connects to a node.",
    argsUsage: "<pubkey>@host",
    flags: [
      booleanFlag("perm", "keep the connection permanently, and reconnect after restarts"),
      { names: ["timeout"], kind: "duration", usage: "the connection timeout", defaultValue: 0n },
    ],
    needsMacaroon,
    load: async () => (await loadPeers()).runConnect,
  },
  {
    name: "disconnect",
    category: peers,
    usage: "Disconnects from a peer.",
    argsUsage: "<pubkey>",
    flags: [stringFlag("node_key", "the node's public key")],
    needsMacaroon,
    load: async () => (await loadPeers()).runDisconnect,
  },
  {
    name: "getnodeinfo",
    category: "Graph",
    usage: "Looks up a node in the graph.",
    flags: [
      stringFlag("pub_key, node_key", "the node's public key"),
      booleanFlag("include_channels", "include the node's channels"),
      authProofFlag,
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runGetNode,
  },
  {
    name: "getchaninfo",
    category: "Graph",
    usage: "Looks up a channel in the graph.",
    argsUsage: "chan_id",
    flags: [
      stringFlag("chan_id", "the short channel ID"),
      stringFlag("chan_point", "the channel point, as txid:output_index"),
      authProofFlag,
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runGetChannel,
  },
  {
    name: "listaliases",
    category: channels,
    usage: "Lists short channel ID aliases.",
    ...simpleCall(({ lightning }) => lightning.methods.ListAliases),
  },
  {
    name: "getdebuginfo",
    usage: "Shows the node's flags.",
    flags: [booleanFlag("include_log", "include the node's log")],
    needsMacaroon,
    load: async () => (await import("../handlers/node.ts")).runDebugInfo,
  },
  {
    name: "sendcustom",
    category: peers,
    usage: "Sends a custom message to a peer.",
    flags: [
      stringFlag("peer", "the peer's public key"),
      integerFlag("unsigned", "type", "the message type, from 32768"),
      stringFlag("data", "the payload, in hexadecimal"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/custom-messages.ts")).runSendCustom,
  },
  {
    name: "subscribecustom",
    category: peers,
    usage: "Prints custom messages as they arrive.",
    needsMacaroon,
    load: async () => (await import("../handlers/custom-messages.ts")).runSubscribeCustom,
  },
  {
    name: "encryptdebugpackage",
    category: "Debug",
    usage: "Encrypts the node's debug information for a recipient.",
    argsUsage: "pubkey",
    flags: [
      stringFlag("pubkey", "the recipient's public key"),
      stringFlag("output_file", "write the package to this file"),
      booleanFlag("peers", "include the peers"),
      booleanFlag("onchain", "include coins and transactions"),
      booleanFlag("channels", "include open, pending and closed channels"),
      booleanFlag("include_log", "include the log"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/debug-package.ts")).runEncryptDebugPackage,
  },
];
