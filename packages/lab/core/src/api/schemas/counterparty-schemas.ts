import { paymentFailureReasons } from "@leaderlab/lnd-sim";
import { boolean, described, listOf, number, object, oneOf, orNull, text } from "./json-schema.ts";

const macaroon = object({ path: text, hex: orNull(text) });

const invoiceFields = {
  invoice: text,
  paymentHash: text,
  satoshis: orNull(number),
  memo: text,
  descriptionHash: orNull(text),
  payee: orNull(text),
  state: oneOf("open", "held", "released", "settled", "canceled", "expired", "unknown"),
};

/** The schemas of the counterparty's routes and of the connection details, by name. */
export const counterpartySchemas = {
  Payment: object({
    status: oneOf("settled", "held", "released"),
    paymentHash: text,
    preimage: orNull(text),
    satoshis: number,
    feeMsat: orNull(number),
    memo: text,
    from: orNull(text),
    to: orNull(text),
  }),
  Invoice: object(invoiceFields),
  CollectedInvoice: object({
    ...invoiceFields,
    collectedSatoshis: described(number, "The sum of its settled HTLCs."),
  }),
  PeerStatus: object({ name: text, isRunning: boolean }),
  Call: object(
    {
      id: number,
      node: text,
      unixMs: number,
      durationMs: number,
      method: text,
      transport: oneOf("grpc", "rest"),
      status: described(text, "OK, a gRPC error code, or OPEN until the call ends."),
      error: orNull(text),
      request: orNull({ type: "object" }),
      response: described(orNull({ type: "object" }), "The latest response."),
      responses: number,
      isTruncated: boolean,
      notice: orNull(object({ kind: oneOf("deprecated", "removed"), text })),
    },
    {
      failure: described(text, "The gRPC error code, or why the call's payment failed."),
      messages: described(
        listOf(
          object({
            direction: oneOf("request", "response"),
            unixMs: number,
            message: { type: "object" },
          }),
        ),
        "The messages of a stream, oldest first.",
      ),
      droppedMessages: described(number, "How many older messages of a stream were dropped."),
    },
  ),
  Connections: object(
    {
      dir: described(orNull(text), "The lab's folder, if it persists."),
      listen: text,
      hosts: described(listOf(text), "The names in the nodes' certificates, besides loopback."),
      height: described(orNull(number), "The block height, or null without a chain."),
      unixMs: described(number, "The time on the lab's clock."),
      bitcoind: orNull(object({ url: text, user: text, password: text }, { cookiePath: text })),
      nodes: listOf({ $ref: "#/components/schemas/Connection" }),
    },
    {
      env: described({ type: "object" }, "The variables of the lab's .env."),
      binPath: described(orNull(text), "The folder that has the lab's lncli."),
    },
  ),
  Connection: object(
    {
      name: text,
      kind: oneOf("node", "peer", "proxy"),
      state: orNull(text),
      version: text,
      network: text,
      grpcHost: described(orNull(text), "The address for gRPC clients, such as localhost:10009."),
      rpcAddress: orNull(text),
      restAddress: orNull(text),
      restUrl: described(orNull(text), "It starts with http:// if the node has --no-rest-tls."),
      lacksBitcoind: described(boolean, "Whether its chain backend is stopped."),
      tlsCertPath: text,
      cert: described(orNull(text), "In PEM format."),
      macaroons: object({ admin: macaroon, invoice: macaroon, readonly: macaroon }),
    },
    {
      isLeader: boolean,
      isPaused: boolean,
      lacksPostgres: described(boolean, "Whether Postgres is down or cut off."),
      isCutOff: described(boolean, "Whether a partition keeps clients from this address."),
      role: described(text, "Such as Leader, Standby or Frozen."),
    },
  ),
  Error: object(
    { error: text },
    {
      reason: described(oneOf(...paymentFailureReasons), "Why a payment failed."),
      code: described(orNull(text), "The failure reason that lnd gives the payer."),
      isInterrupted: described(boolean, "Set if the request may have taken effect all the same."),
    },
  ),
};
