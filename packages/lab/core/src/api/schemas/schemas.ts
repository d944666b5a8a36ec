import { type InvariantReport, invariantNames } from "@leaderlab/cluster-core";
import { counterpartySchemas } from "./counterparty-schemas.ts";
import {
  boolean,
  type JsonSchema,
  listOf,
  number,
  object,
  oneOf,
  orNull,
  text,
} from "./json-schema.ts";
import { labSchemas } from "./lab-schemas.ts";
import { networkSchemas } from "./network-schemas.ts";

/** Returns a reference to one of the schemas below, or to that of a fault. */
export const ref = (name: keyof typeof schemas | "FaultSpec"): JsonSchema => ({
  $ref: `#/components/schemas/${name}`,
});

const violation = object({ seq: number, atMs: number, message: text });
const invariant = object(
  {
    name: oneOf(...invariantNames),
    says: text,
    holds: { ...orNull(boolean), description: "Null until the invariant has been exercised." },
    checks: { ...number, description: "How many times it was exercised." },
    violations: listOf(violation),
  },
  { missing: { ...text, description: "If holds is null, what would exercise it." } },
);
const closedWindow = object({ window: text, nodes: listOf(text), durationMs: number });
const windowSummary = object({
  window: text,
  count: number,
  totalMs: number,
  longestMs: number,
  open: listOf(closedWindow),
  closed: listOf(closedWindow),
} satisfies Record<keyof InvariantReport["windows"][number], JsonSchema>);

/** The API's response schemas, by name. */
export const schemas = {
  Snapshot: object(
    {
      unixMs: number,
      seq: number,
      leader: orNull(text),
      nodes: listOf({ $ref: "#/components/schemas/Node" }),
      queue: listOf(object({ lease: text, node: text, leaseRemainingMs: orNull(number) })),
      electionPrefix: text,
      sessionTtlSeconds: number,
      etcdEndpoints: listOf(text),
      isEtcdRunning: boolean,
      isOwnEtcd: boolean,
      postgres: orNull(text),
      members: listOf(
        object({
          name: text,
          endpoint: text,
          isRunning: boolean,
          isPaused: boolean,
          leader: orNull(text),
          term: number,
        }),
      ),
      faults: listOf({ $ref: "#/components/schemas/Fault" }),
      links: listOf(text),
      time: { $ref: "#/components/schemas/Time" },
      proxy: orNull({ type: "object" }),
    },
    {
      atMs: { ...number, description: "The time on the timeline." },
      postgresStatus: { ...orNull(text), description: "running, paused, stopped or external." },
      safeguards: object({ fence: boolean, watchdog: boolean }, { handover: boolean }),
      peers: listOf({ $ref: "#/components/schemas/Peer" }),
      node: {
        ...text,
        description: "Only in the reply to an action on a node: the target's name.",
      },
    },
  ),
  Peer: object({
    name: text,
    status: oneOf("running", "stopped"),
    state: orNull(text),
    isPaused: boolean,
    rpcAddress: text,
    restAddress: text,
    restUrl: text,
    tlsCertPath: text,
    macaroonPath: text,
  }),
  Node: object({
    name: text,
    status: oneOf("running", "stopping", "stopped", "killed", "exited"),
    state: orNull(text),
    isLeader: boolean,
    isPaused: boolean,
    lease: orNull(text),
    leaseRemainingMs: orNull(number),
    rpcAddress: text,
    restAddress: text,
    restUrl: text,
    tlsCertPath: text,
    macaroonPath: text,
    member: orNull(text),
    knobs: { type: "object" },
  }),
  Key: object({
    key: text,
    value: text,
    createRevision: number,
    modRevision: number,
    version: number,
    lease: orNull(text),
  }),
  Lease: object({
    id: text,
    grantedTtlSeconds: number,
    remainingMs: number,
    keys: listOf(text),
  }),
  LinkTraffic: object({ bytes: number, acceptedConnections: number, openConnections: number }),
  Program: object({ name: text, endpoints: listOf(text) }),
  Event: {
    ...object({ seq: number, atMs: number, unixMs: number, kind: text }),
    description: "Further fields depend on the kind.",
  },
  Invariants: object({
    verdict: oneOf("pass", "fail", "inconclusive"),
    missing: {
      ...listOf(text),
      description: "If inconclusive, what is missing and how to supply it.",
    },
    invariants: listOf(invariant),
    windows: listOf(windowSummary),
  }),
  Fault: object(
    { id: text, spec: { type: "object" }, words: text, remainingMs: orNull(number) },
    {
      hits: { ...number, description: "Only in GET /api/faults: how often it has had an effect." },
    },
  ),
  FaultKind: object({
    kind: text,
    on: text,
    summary: text,
    fabrics: listOf(text),
    fields: listOf(object({ name: text, type: text, isRequired: boolean, meaning: text })),
  }),
  Time: object({ mode: text, speed: number }),
  Block: object({ height: number, hash: text }),
  Channel: object({
    channelPoint: text,
    status: oneOf("pending", "open", "closing"),
    from: text,
    to: text,
    capacity: number,
    fromBalance: number,
    toBalance: number,
    inFlight: number,
  }),
  PaymentResult: object({
    payment: { ...text, description: "The payment hash." },
    isSettled: boolean,
  }),
  Health: object({ status: { const: "ok" } }),
  ...counterpartySchemas,
  ...labSchemas,
  ...networkSchemas,
} as const satisfies Readonly<Record<string, JsonSchema>>;
