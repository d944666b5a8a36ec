import { type Flag, number, text, yes } from "../flag.ts";
import type { Verb } from "../verb.ts";
import { calls } from "./calls.ts";

const category = "Payments";
const missionControl = "Mission Control";
const needsMacaroon = true;
const loadRoutes = () => import("../verbs/routes.ts");
const repeated = (name: string, usage: string): Flag => ({
  names: [name],
  kind: "list",
  usage: `${usage}; repeatable`,
});
const amount = number("integer", "amt", "the amount in satoshis");
const finalDelta = number(
  "integer",
  "final_cltv_delta",
  "the time lock of the last hop, in blocks",
);

/** The verbs about routes and forwarded payments. */
export const routeVerbs: readonly Verb[] = [
  {
    name: "fwdinghistory",
    category,
    usage: "Lists the payments that the node has forwarded.",
    takes: "start_time [end_time] [index_offset] [max_events]",
    flags: [
      text(
        "start_time",
        "a Unix time, or a relative one such as -3d (s, m, h, d, w, M, y); default: -1d",
      ),
      text("end_time", "the same; default: now"),
      number("integer", "index_offset", "skip this many"),
      number("integer", "max_events", "list at most this many"),
      yes("skip_peer_alias_lookup", "leave out the peers' aliases"),
      repeated("incoming_chan_ids", "only from this channel"),
      repeated("outgoing_chan_ids", "only to this channel"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runForwardingHistory,
  },
  {
    name: "queryroutes",
    category,
    usage: "Shows a route to a node.",
    takes: "dest amt",
    flags: [
      text("dest", "the node's public key"),
      amount,
      number("integer", "fee_limit", "the highest fee in satoshis"),
      number("integer", "fee_limit_percent", "the highest fee in percent of the amount"),
      finalDelta,
      yes("use_mc", "use the results of earlier payments"),
      repeated("outgoing_chan_id", "a channel for the first hop"),
      repeated("ignore_pair", "avoid this hop: FROM_KEY:TO_KEY"),
      { names: ["time_pref"], kind: "float", usage: "cheap (-1) or fast (1)" },
      number("unsigned", "cltv_limit", "the longest time lock, in blocks"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runQueryRoutes,
  },
  {
    name: "buildroute",
    category,
    usage: "Builds a route through the given nodes.",
    flags: [
      amount,
      finalDelta,
      text("hops", "their public keys, separated by commas"),
      number("unsigned", "outgoing_chan_id", "the channel for the first hop"),
      text("payment_addr", "the invoice's payment address, in hexadecimal"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runBuildRoute,
  },
  {
    name: "estimateroutefee",
    category,
    usage: "Estimates a payment's fee, from the graph or with a probe.",
    flags: [
      text("dest", "the payee's public key"),
      amount,
      text("pay_req", "a payment request to probe instead"),
      { names: ["timeout"], kind: "duration", usage: "for the probe", initial: 60_000_000_000n },
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runEstimateRouteFee,
  },
  {
    name: "querymc",
    category: missionControl,
    usage: "Shows the results of earlier payments, by pair of nodes.",
    ...calls(({ router }) => router.methods.QueryMissionControl),
  },
  {
    name: "resetmc",
    category: missionControl,
    usage: "Forgets the results of earlier payments.",
    needsMacaroon,
    load: async () => (await loadRoutes()).runResetMissionControl,
  },
  {
    name: "getmccfg",
    category: missionControl,
    usage: "Shows the settings of mission control.",
    ...calls(({ router }) => router.methods.GetMissionControlConfig),
  },
];
