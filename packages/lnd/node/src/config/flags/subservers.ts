import { accepted, used } from "../flag-row.ts";

/** Flags for the RPC subservers, middleware, remote signing and gRPC keepalive. */
export const subserverRows = {
  signrpc: [used("signrpc.signermacaroonpath", "string", "Where the signer macaroon is written")],
  walletrpc: [
    used("walletrpc.walletkitmacaroonpath", "string", "Where the wallet kit macaroon is written"),
  ],
  chainrpc: [
    used("chainrpc.notifiermacaroonpath", "string", "Where the chain notifier macaroon is written"),
  ],
  routerrpc: [
    used("routerrpc.estimator", "string", "How the success of a route is estimated", {
      default: "apriori",
      choices: ["apriori", "bimodal"],
    }),
    used("routerrpc.minrtprob", "float64", "Do not try a route that is less likely to succeed", {
      default: "0.01",
    }),
    used(
      "routerrpc.attemptcost",
      "btcutil.Amount",
      "The fee in satoshis that is worth one attempt less",
      { default: "100" },
    ),
    used("routerrpc.attemptcostppm", "int64", "The same, in millionths of the amount", {
      default: "1000",
    }),
    accepted("routerrpc.maxmchistory", "int", "1000"),
    accepted("routerrpc.mcflushinterval", "time.Duration", "1s"),
    accepted("routerrpc.fee-estimation-timeout", "time.Duration", "1m0s"),
    used("routerrpc.usestatusinitiated", "bool", "Begin payment streams with the status INITIATED"),
    used("routerrpc.routermacaroonpath", "string", "Where the router macaroon is written"),
  ],
  apriori: [
    used("routerrpc.apriori.hopprob", "float64", "The success probability of an untried hop", {
      default: "0.6",
    }),
    used(
      "routerrpc.apriori.weight",
      "float64",
      "How little a node's other results count, from 0 to 1",
      { default: "0.5" },
    ),
    used(
      "routerrpc.apriori.penaltyhalflife",
      "time.Duration",
      "The time after which a failure counts half",
      { default: "1h0m0s" },
    ),
    used(
      "routerrpc.apriori.capacityfraction",
      "float64",
      "The share of a capacity above which success is less likely",
      { default: "0.9999" },
    ),
  ],
  bimodal: [
    used("routerrpc.bimodal.scale", "int64", "The typical smaller balance of a channel, in msat", {
      default: "300000000",
    }),
    used(
      "routerrpc.bimodal.nodeweight",
      "float64",
      "How much a node's other results count, from 0 to 1",
      { default: "0.2" },
    ),
    used("routerrpc.bimodal.decaytime", "time.Duration", "How long results are remembered", {
      default: "168h0m0s",
    }),
  ],
  rpcMiddleware: [
    used("rpcmiddleware.enable", "bool", "Allow RegisterRPCMiddleware"),
    used("rpcmiddleware.intercepttimeout", "time.Duration", "Timeout for a middleware's response", {
      default: "2s",
    }),
    used(
      "rpcmiddleware.addmandatory",
      "[]string",
      "Reject calls until the named middleware has registered",
    ),
  ],
  remoteSigner: [
    accepted("remotesigner.enable", "bool"),
    accepted("remotesigner.allowinboundconnection", "bool"),
    accepted("remotesigner.migrate-wallet-to-watch-only", "bool"),
    accepted("remotesigner.rpchost", "string"),
    accepted("remotesigner.macaroonpath", "string"),
    accepted("remotesigner.tlscertpath", "string"),
    accepted("remotesigner.timeout", "time.Duration", "5s"),
    accepted("remotesigner.requesttimeout", "time.Duration", "5s"),
    accepted("remotesigner.startuptimeout", "time.Duration", "5m0s"),
    accepted("remotesigner.rpclisten", "[]string"),
  ],
  watchOnlyNode: [
    accepted("watchonlynode.enable", "bool"),
    accepted("watchonlynode.rpchost", "string"),
    accepted("watchonlynode.macaroonpath", "string"),
    accepted("watchonlynode.tlscertpath", "string"),
    accepted("watchonlynode.timeout", "time.Duration", "5s"),
    accepted("watchonlynode.requesttimeout", "time.Duration", "5s"),
  ],
  grpc: [
    used(
      "grpc.server-ping-time",
      "time.Duration",
      "Idle time after which a gRPC client is pinged",
      {
        default: "1m0s",
      },
    ),
    used(
      "grpc.server-ping-timeout",
      "time.Duration",
      "Timeout for a gRPC client's response to a ping",
      {
        default: "20s",
      },
    ),
    used(
      "grpc.client-ping-min-wait",
      "time.Duration",
      "Disconnect a client that pings more often than this",
      {
        default: "5s",
      },
    ),
    used(
      "grpc.client-allow-ping-without-stream",
      "bool",
      "Allow pings from clients without an open call",
    ),
  ],
} as const;
