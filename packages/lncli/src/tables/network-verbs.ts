import { text, yes } from "../flag.ts";
import type { Verb } from "../verb.ts";
import { calls } from "./calls.ts";

const needsMacaroon = true;
const channels = "Channels";
const peers = "Peers";
const loadPeers = () => import("../verbs/peers.ts");
const loadRoutes = () => import("../verbs/routes.ts");

/** The verbs about peers, routes and the graph. */
export const networkVerbs: readonly Verb[] = [
  {
    name: "connect",
    category: peers,
    usage: "Connects to a node.",
    takes: "<pubkey>@host",
    flags: [
      yes("perm", "again after each start"),
      { names: ["timeout"], kind: "duration", usage: "how long to try", initial: 0n },
    ],
    needsMacaroon,
    load: async () => (await loadPeers()).runConnect,
  },
  {
    name: "disconnect",
    category: peers,
    usage: "Ends the connection to a node.",
    takes: "<pubkey>",
    flags: [text("node_key", "its public key")],
    needsMacaroon,
    load: async () => (await loadPeers()).runDisconnect,
  },
  {
    name: "getnodeinfo",
    category: "Graph",
    usage: "Shows what is known of a node.",
    flags: [
      text("pub_key, node_key", "its public key"),
      yes("include_channels", "with its channels"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runGetNode,
  },
  {
    name: "getchaninfo",
    category: "Graph",
    usage: "Shows what is known of a channel.",
    takes: "chan_id",
    flags: [text("chan_id", "its number"), text("chan_point", "or its funding: txid:output_index")],
    needsMacaroon,
    load: async () => (await loadRoutes()).runGetChannel,
  },
  {
    name: "listaliases",
    category: channels,
    usage: "Lists the other numbers of channels.",
    ...calls(({ lightning }) => lightning.methods.ListAliases),
  },
  {
    name: "getdebuginfo",
    usage: "Shows the node's flags.",
    ...calls(({ lightning }) => lightning.methods.GetDebugInfo),
  },
];
