import { boolean, listOf, number, object, oneOf, orNull, text } from "./json-schema.ts";
import { deliveryFields } from "./network-schemas.ts";

const nodeDetails = object({
  name: text,
  role: oneOf("node", "peer"),
  state: orNull(text),
  isPaused: boolean,
  pubkey: orNull(text),
  alias: text,
  version: text,
  flags: listOf(text),
  grpcHost: text,
  restUrl: text,
  lndDir: text,
  certPath: text,
  macaroonPath: text,
  logPath: text,
});
const closedChannel = object({ channelPoint: text, closingTxid: text, isForced: boolean });
const channel = object({
  channelPoint: text,
  status: text,
  from: text,
  to: text,
  capacity: number,
  fromBalance: number,
  toBalance: number,
  inFlight: number,
});
const findings = listOf(object({ kind: text, text, isInLaterRun: boolean }));

/** The schemas of the routes that describe and change the lab, by name. */
export const labSchemas = {
  Lab: object(
    {
      pid: number,
      program: { ...text, description: "Such as simulated lnd 0.22.0, or real lnd 0.22.0 (PATH)." },
      dir: orNull(text),
      height: orNull(number),
      leader: orNull(text),
      postgres: { ...orNull(text), description: "running, paused, stopped or external." },
      envPath: text,
      nodes: listOf(nodeDetails),
      channels: listOf(channel),
      pendingCloses: listOf({ $ref: "#/components/schemas/NetworkChannel" }),
      releasedInvoices: listOf({ $ref: "#/components/schemas/NetworkInvoice" }),
      gainedMsat: number,
      hints: listOf(text),
      ...deliveryFields,
    },
    { unknowns: text },
  ),
  NodeDetails: nodeDetails,
  LabNode: object(
    { name: text },
    {
      pubkey: text,
      state: { ...text, description: "Missing while it is down." },
      isPaused: boolean,
      grpcHost: text,
      restUrl: text,
      cert: text,
      certPath: text,
      macaroon: text,
      macaroonPath: text,
    },
  ),
  RemovedPeer: object({ name: text, closedChannels: listOf(closedChannel) }),
  ClosedChannel: closedChannel,
  Points: object({ passed: listOf(text), armed: orNull(text), failedAt: orNull(text) }),
  SweepStep: object(
    { action: oneOf("setup", "run", "check", "crash", "restart", "log", "wait", "end") },
    {
      id: number,
      gainedMsat: number,
      gainedInRunMsat: number,
      message: text,
      status: oneOf("pass", "fail", "inconclusive"),
      played: listOf(text),
      unreached: listOf(text),
      late: listOf(text),
      fault: text,
      point: text,
      findings,
      failures: listOf(object({ fault: text, point: text, findings, group: number })),
    },
  ),
};
