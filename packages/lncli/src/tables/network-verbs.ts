import { number, text, yes } from "../flag.ts";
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
    flags: [yes("perm", "again after each start"), text("timeout", "how long to try")],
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
    name: "fwdinghistory",
    category: "Payments",
    usage: "Lists the payments that the node has passed on.",
    flags: [
      text("start_time", "from this Unix time on"),
      text("end_time", "until this Unix time"),
      number("integer", "index_offset", "skip this many"),
      number("integer", "max_events", "list at most this many"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runForwardingHistory,
  },
  {
    name: "queryroutes",
    category: "Payments",
    usage: "Shows a route to a node.",
    takes: "dest amt",
    flags: [
      text("dest", "the node's public key"),
      number("integer", "amt", "the amount in satoshis"),
      number("integer", "fee_limit", "the highest fee in satoshis"),
      number("integer", "final_cltv_delta", "the blocks that the payee wants"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runQueryRoutes,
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
