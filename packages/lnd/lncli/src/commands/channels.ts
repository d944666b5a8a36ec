import type { Command } from "../core/command.ts";
import { booleanFlag, stringFlag } from "../core/flag.ts";
import { simpleCall } from "./simple-call.ts";

const needsMacaroon = true;

/** The flag with which the graph's commands ask for the signatures of channel announcements. */
export const authProofFlag = booleanFlag(
  "include_auth_proof",
  "include the announcement signatures",
);

/** Commands that list channels, peers and the graph. */
export const channelCommands: readonly Command[] = [
  {
    name: "channelbalance",
    category: "Channels",
    usage: "Shows the total balance of all channels.",
    ...simpleCall(({ lightning }) => lightning.methods.ChannelBalance),
  },
  {
    name: "pendingchannels",
    category: "Channels",
    usage: "Lists the channels that are being opened or closed.",
    flags: [booleanFlag("include_raw_tx", "include the raw closing transactions")],
    needsMacaroon,
    load: async () => (await import("../handlers/channels.ts")).runPendingChannels,
  },
  {
    name: "listchannels",
    category: "Channels",
    usage: "Lists the channels.",
    flags: [
      booleanFlag("active_only", "list only active channels"),
      booleanFlag("inactive_only", "list only inactive channels"),
      booleanFlag("public_only", "list only public channels"),
      booleanFlag("private_only", "list only private channels"),
      stringFlag("peer", "list only channels with the peer that has this public key"),
      booleanFlag("skip_peer_alias_lookup", "do not look up peer aliases"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/channels.ts")).runListChannels,
  },
  {
    name: "feereport",
    category: "Channels",
    usage: "Shows each channel's fee policy and the fees earned.",
    ...simpleCall(({ lightning }) => lightning.methods.FeeReport),
  },
  {
    name: "listpeers",
    category: "Peers",
    usage: "Lists the connected peers.",
    flags: [booleanFlag("list_errors", "list all errors instead of only the latest")],
    needsMacaroon,
    load: async () => (await import("../handlers/channels.ts")).runListPeers,
  },
  {
    name: "describegraph",
    category: "Graph",
    usage: "Shows the channel graph.",
    flags: [booleanFlag("include_unannounced", "include unannounced channels"), authProofFlag],
    needsMacaroon,
    load: async () => (await import("../handlers/channels.ts")).runDescribeGraph,
  },
  {
    name: "getnetworkinfo",
    category: "Channels",
    usage: "Shows statistics about the channel graph.",
    ...simpleCall(({ lightning }) => lightning.methods.GetNetworkInfo),
  },
  {
    name: "autopilot status",
    category: "Autopilot",
    usage: "Shows whether autopilot is active.",
    ...simpleCall(({ autopilot }) => autopilot.methods.Status),
  },
];
