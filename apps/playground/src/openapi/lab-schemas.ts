import { boolean, listOf, number, object, oneOf, orNull, text } from "./json-schema.ts";
import { deliveryFields } from "./network-schemas.ts";

const settings = {
  alias: { ...text, description: "Empty for the default." },
  version: { ...text, description: "An lnd version, such as 0.19. Empty for the lab's version." },
  flags: { ...listOf(text), description: "lnd flags, which replace the node's own earlier ones." },
};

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

/** The schemas of the routes that describe and change the lab, by name. */
export const labSchemas = {
  Lab: object({
    pid: number,
    dir: orNull(text),
    height: orNull(number),
    leader: orNull(text),
    envPath: text,
    nodes: listOf(nodeDetails),
    channels: listOf(channel),
    hints: listOf(text),
    ...deliveryFields,
  }),
  NodeDetails: nodeDetails,
  NodeChanges: object({}, settings),
  NewPeer: object({ name: { ...text, description: "Made of a-z, 0-9, _ and -." } }, settings),
  RemovedPeer: object({ name: text, closedChannels: listOf(closedChannel) }),
  ClosedChannel: closedChannel,
};
