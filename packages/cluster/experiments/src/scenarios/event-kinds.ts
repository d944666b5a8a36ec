import { adminActionSchema, nodeCallSchema } from "@leaderlab/cluster-core/memory";
import { type EventBody, invariantNames, windowNames } from "@leaderlab/cluster-core/state";
import type { WalletState } from "@leaderlab/lnd-node";
import { statusCodes } from "@leaderlab/rpc";
import { nearest } from "@leaderlab/text";
import type { EventPattern } from "./scenario.ts";

type FieldType = "string" | "number" | "boolean" | "object";

type Body<Kind, Event = EventBody> = Event extends { readonly kind: infer Kinds }
  ? Kind extends Kinds
    ? Event
    : never
  : never;

/** The kinds and the fields that only a lab or its trace has. */
type LabKind = "callMessage" | "labAction";
type LabField = "content" | "isTruncated" | "isStream";

/** The type of every field of every event. The compiler checks that the table is complete. */
type EventFields = {
  readonly [Kind in Exclude<EventBody["kind"], LabKind>]: Record<
    Exclude<keyof Body<Kind>, "kind" | LabField>,
    FieldType
  >;
};

const [string, number, boolean, object] = ["string", "number", "boolean", "object"] as const;
const node = { node: string };
const nodeLease = { node: string, lease: string };
const member = { member: string };
const client = { client: string };
const attempt = { target: string, hungMs: number, isDryRun: boolean };
const request = {
  ...client,
  ...member,
  call: number,
  request: string,
  key: string,
  value: string,
  serializable: boolean,
};
const channel = {
  channelPoint: string,
  status: string,
  from: string,
  to: string,
  capacity: number,
  fromBalance: number,
  toBalance: number,
  inFlight: number,
};

const nodeCall = { ...node, method: string, call: number };

/** The fields that a pattern can match, by kind of event. */
export const eventFields: EventFields = {
  adminAction: { action: string, owner: string, user: string },
  bitcoindStarted: {},
  bitcoindStopped: {},
  blocksMined: { blocks: number, height: number, transactions: number },
  callEnded: { ...nodeCall, code: string, message: string, tookMs: number },
  callSent: nodeCall,
  campaigning: nodeLease,
  changeSeen: { ...client, ...member, key: string, value: string },
  channelChanged: channel,
  channelClosed: { by: string, isForced: boolean },
  channelOpened: channel,
  clientKilled: client,
  clientPaused: client,
  clientResumed: client,
  deposedWrite: nodeLease,
  elected: nodeLease,
  etcdAnswered: {
    ...request,
    code: string,
    message: string,
    found: string,
    isFencedOff: boolean,
    tookMs: number,
  },
  etcdAsked: request,
  etcdPaused: {},
  etcdResumed: {},
  etcdStarted: { endpoint: string },
  etcdStopped: { endpoint: string },
  exited: { ...node, code: number, message: string },
  failover: { from: string, to: string, durationMs: number },
  faultInjected: { fault: string, spec: object },
  faultUndone: { fault: string },
  invoiceAdded: attempt,
  invoiceFailed: { ...attempt, reason: string },
  invoicesPaused: {},
  killed: { ...node, killedBy: string, reason: string, handover: boolean },
  knobsTurned: { ...node, changes: object },
  leadershipLost: node,
  fenced: node,
  leaseExpired: { ...nodeLease, removedBy: string },
  lockLost: { ...client, key: string },
  memberFollows: { ...member, leader: string, term: number },
  memberPaused: member,
  memberResumed: member,
  memberStarted: { ...member, endpoint: string },
  memberStopped: member,
  nodeStarted: { ...node, ...member },
  notSimulated: { ...node, message: string },
  paused: node,
  paymentEnded: { payment: string, isSettled: boolean },
  paymentRouted: { payment: string, route: object, satoshis: number, feeMsat: number },
  paymentSent: { payment: string, from: string, to: string, satoshis: number },
  postgresPaused: {},
  postgresResumed: {},
  postgresStarted: { dsn: string },
  postgresStopped: {},
  proxyStarted: { endpoint: string },
  proxyTurned: { from: string, to: string, why: string },
  queued: nodeLease,
  readinessChanged: { ...node, isReady: boolean },
  resigned: node,
  resumed: node,
  state: { ...node, state: string },
  stoodStill: { durationMs: number },
  stopping: node,
  timeAdvanced: { ms: number },
  timeChanged: { speed: number },
  violation: { invariant: string, message: string },
  walletCreated: node,
  windowClosed: { window: string, nodes: object, durationMs: number },
  windowOpened: { window: string, nodes: object },
  wiped: { process: string },
};

const positionFields = { seq: number, atMs: number, unixMs: number, cause: number };

const walletStates: Record<WalletState, true> = {
  NON_EXISTING: true,
  LOCKED: true,
  UNLOCKED: true,
  RPC_ACTIVE: true,
  SERVER_ACTIVE: true,
  WAITING_TO_START: true,
};

/** The values of the string fields that are enumerations. */
const fieldValues: Readonly<Record<string, readonly string[]>> = {
  state: Object.keys(walletStates),
  window: windowNames,
  invariant: invariantNames,
  code: Object.keys(statusCodes),
  action: adminActionSchema.options.map(({ shape }) => shape.action.value),
  method: [...nodeCallSchema.shape.method.options, "UnlockWallet"],
  killedBy: ["watchdog"],
  removedBy: ["revokeLease", "deleteKey", "wipe", "watchdog"],
  request: ["put", "get", "watch", "lock"],
  status: ["pending", "open", "closing", "closed"],
};

const nullableFields = ["value", "found", "target", "leader", "from", "to"];

/** Returns an error message if `kind` is not an event kind, or undefined if it is. */
export function describeUnknownKind(kind: string): string | undefined {
  if (Object.hasOwn(eventFields, kind)) return undefined;
  return `unknown event kind "${kind}"${suggest(kind, Object.keys(eventFields))}`;
}

/** Returns an error message if no event can have the pattern's fields and values. */
export function describeImpossibleField({ kind, ...pattern }: EventPattern): string | undefined {
  const fields: Record<string, FieldType> = {
    ...eventFields[kind as keyof EventFields],
    ...positionFields,
  };
  for (const [field, value] of Object.entries(pattern)) {
    if (!Object.hasOwn(fields, field)) {
      return `${kind} events have no field "${field}"${suggest(field, Object.keys(fields)) || "; remove it"}`;
    }
    const isValid =
      value === null ? nullableFields.includes(field) : typeof value === fields[field];
    if (!isValid)
      return `${field} is never ${JSON.stringify(value)}; use a value of type ${fields[field]}`;
    const values = fieldValues[field];
    if (typeof value === "string" && values?.includes(value) === false) {
      return `${field} is never "${value}"${suggest(value, values) || `; use one of ${values.join(", ")}`}`;
    }
  }
  return undefined;
}

function suggest(name: string, candidates: readonly string[]): string {
  const suggestion = nearest(name, candidates);
  return suggestion === undefined ? "" : `; did you mean ${suggestion}?`;
}
