import type { Command } from "../core/command.ts";
import { booleanFlag, type Flag, integerFlag, stringFlag } from "../core/flag.ts";
import { simpleCall } from "./simple-call.ts";

const category = "Payments";
const missionControl = "Mission Control";
const needsMacaroon = true;
const loadRoutes = () => import("../handlers/routes.ts");
const listFlag = (name: string, usage: string): Flag => ({
  names: [name],
  kind: "list",
  usage: `${usage}; repeatable`,
});
const amount = integerFlag("integer", "amt", "the amount in satoshis");
const finalDelta = integerFlag(
  "integer",
  "final_cltv_delta",
  "the time lock of the last hop, in blocks",
);

/** Commands for routes, mission control and forwarding history. */
export const routeCommands: readonly Command[] = [
  {
    name: "fwdinghistory",
    category,
    usage: "Lists the payments that the node has forwarded.",
    argsUsage: "start_time [end_time] [index_offset] [max_events]",
    flags: [
      stringFlag(
        "start_time",
        "a Unix time, or a relative one such as -3d (s, m, h, d, w, M, y); default: -1d",
      ),
      stringFlag("end_time", "in the same format as --start_time; default: now"),
      integerFlag("integer", "index_offset", "the number of entries to skip"),
      integerFlag("integer", "max_events", "the maximum number of entries to list"),
      booleanFlag("skip_peer_alias_lookup", "leave out the peers' aliases"),
      listFlag("incoming_chan_ids", "only from this channel"),
      listFlag("outgoing_chan_ids", "only to this channel"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runForwardingHistory,
  },
  {
    name: "queryroutes",
    category,
    usage: "Shows a route to a node.",
    argsUsage: "dest amt",
    flags: [
      stringFlag("dest", "the node's public key"),
      amount,
      integerFlag("integer", "fee_limit", "the highest fee in satoshis"),
      integerFlag("integer", "fee_limit_percent", "the maximum fee, as a percentage of the amount"),
      finalDelta,
      booleanFlag("use_mc", "use the results of earlier payments"),
      listFlag("outgoing_chan_id", "a channel for the first hop"),
      listFlag("ignore_pair", "avoid this hop: FROM_KEY:TO_KEY"),
      {
        names: ["time_pref"],
        kind: "float",
        usage: "from -1 (optimize for fees) to 1 (optimize for reliability)",
      },
      integerFlag("unsigned", "cltv_limit", "the longest time lock, in blocks"),
      stringFlag("route_hints", "hints on how to reach the node, as JSON"),
      stringFlag("introduction_node", "the public key of a blinded path's first node"),
      stringFlag("blinding_point", "the blinded path's blinding point, in hexadecimal"),
      listFlag("blinded_hops", "a hop of the blinded path: BLINDED_KEY:ENCRYPTED_DATA"),
      integerFlag("unsigned", "blinded_base_fee", "the blinded path's base fee, in millisatoshis"),
      integerFlag("unsigned", "blinded_ppm_fee", "the blinded path's fee rate, in millionths"),
      integerFlag("unsigned", "blinded_cltv", "the blinded path's time lock, in blocks"),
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
      stringFlag("hops", "the nodes' public keys, separated by commas"),
      integerFlag("unsigned", "outgoing_chan_id", "the channel for the first hop"),
      stringFlag("payment_addr", "the invoice's payment address, in hexadecimal"),
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runBuildRoute,
  },
  {
    name: "estimateroutefee",
    category,
    usage: "Estimates a payment's fee, from the graph or with a probe.",
    flags: [
      stringFlag("dest", "the payee's public key"),
      amount,
      stringFlag("pay_req", "a payment request to probe instead"),
      listFlag("outgoing_chan_id", "a channel for the first hop"),
      {
        names: ["timeout"],
        kind: "duration",
        usage: "the timeout for the probe",
        defaultValue: 60_000_000_000n,
      },
    ],
    needsMacaroon,
    load: async () => (await loadRoutes()).runEstimateRouteFee,
  },
  {
    name: "querymc",
    category: missionControl,
    usage: "Shows the results of earlier payments, by pair of nodes.",
    ...simpleCall(({ router }) => router.methods.QueryMissionControl),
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
    ...simpleCall(({ router }) => router.methods.GetMissionControlConfig),
  },
  {
    name: "sendtoroute",
    category,
    usage: "Pays along a route from buildroute or queryroutes.",
    argsUsage: "payment_hash (routes | -)",
    flags: [
      stringFlag("payment_hash, pay_hash", "the payment hash, in hexadecimal"),
      stringFlag(
        "routes, r",
        "the route as JSON; the argument - reads it from standard input instead",
      ),
      booleanFlag("skip_temp_err", "keep the payment open after a temporary failure"),
    ],
    needsMacaroon,
    connectsLazily: true,
    printsRawErrors: true,
    load: async () => (await import("../handlers/send-to-route.ts")).runSendToRoute,
  },
  {
    name: "queryprob",
    category: missionControl,
    usage: "Estimates the probability that a hop can forward an amount.",
    argsUsage: "from-node to-node amt",
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await loadRoutes()).runQueryProbability,
  },
];
