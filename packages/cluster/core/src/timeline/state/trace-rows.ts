/** Formats a trace as rows, in which a call and its reply are one, as are a payment and its outcome. */
import { formatSeconds } from "@leaderlab/clock";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { CallContent } from "../call-events.ts";
import type { TimelineEvent } from "../timeline-event.ts";
import { eventWords } from "./describe-event.ts";
import { describeRequest, describeResponse } from "./describe-message.ts";
import { formatSatoshis } from "./ledger-events.ts";

/** One line of a trace. */
export interface TraceRow {
  readonly event: TimelineEvent;
  /** The direction of a call, as in `app → lnd-1`, or else `money`, `fault` or `lab`. */
  readonly label: string;
  readonly text: string;
  /** How often the app made this call with this result, before anything else happened. */
  count: number;
  /** The time of the last repeat, in Unix milliseconds. */
  lastUnixMs: number;
  /** Whether it is a successful call or a lab event, such as a mined block. */
  readonly isRoutine: boolean;
  readonly messages: readonly (CallContent & { readonly direction: "request" | "response" })[];
}

type EventOf<Kind> = Extract<TimelineEvent, { kind: Kind }>;

/** `suffix` is left out when two rows are compared. */
type Description = readonly [label: string, text: string, suffix?: string];

/** The row label for each kind of event that is shown with its usual timeline description. */
const labels: Partial<Record<TimelineEvent["kind"], string>> = {
  faultInjected: "fault",
  faultUndone: "lab",
  stopping: "fault",
  paused: "fault",
  resumed: "lab",
  etcdStopped: "fault",
  postgresStopped: "fault",
  postgresPaused: "fault",
  bitcoindStopped: "fault",
  postgresStarted: "lab",
  postgresResumed: "lab",
  bitcoindStarted: "lab",
  exited: "fault",
  leaseExpired: "lab",
  timeAdvanced: "lab",
  blocksMined: "lab",
  channelOpened: "money",
  channelClosed: "money",
};

/** Lists what has happened from the event at index `from` on. */
export function listTraceRows(
  events: readonly TimelineEvent[],
  from: number,
  describeFault: (spec: FaultSpec) => string,
): readonly TraceRow[] {
  const starts = findStarts(events);
  const ended = new Set(starts.values());
  const rows: TraceRow[] = [];
  /** The rows of the calls since the last event that could have changed their results. */
  const recentCalls = new Map<string, TraceRow>();
  for (const event of events.slice(from)) {
    const start = starts.get(event);
    const [label, text, suffix = ""] =
      describe(event, start, ended.has(event), describeFault) ?? [];
    if (label === undefined || text === undefined) continue;
    const isCall = "method" in event;
    const repeated = recentCalls.get(label + text);
    if (repeated !== undefined) {
      repeated.count += 1;
      repeated.lastUnixMs = event.unixMs;
      continue;
    }
    const hasFailed = event.kind === "callEnded" && event.code !== "OK";
    const isRoutine = (isCall && !hasFailed) || label === "lab";
    const messages = [start, event].flatMap(toMessage);
    const row = {
      event,
      label,
      text: text + suffix,
      count: 1,
      lastUnixMs: event.unixMs,
      isRoutine,
      messages,
    };
    rows.push(row);
    if (!isCall || !isPoll(event.method)) recentCalls.clear();
    if (isCall) recentCalls.set(label + text, row);
  }
  return rows;
}

/** Whether apps poll a method. Its repeats are collapsed even if other polls come between them. */
const isPoll = (method: string) =>
  /^(Get|List|Lookup|Track|Subscribe|Pending)|Balance$/.test(method);

function toMessage(event: TimelineEvent | undefined): TraceRow["messages"] {
  if (event === undefined || !("content" in event)) return [];
  if (event.kind === "callMessage") return [event];
  return [{ ...event, direction: event.kind === "callSent" ? "request" : "response" }];
}

/** Maps the end of each call and payment to its start. A retry of a payment has the same hash. */
function findStarts(events: readonly TimelineEvent[]) {
  const open = new Map<number | string, TimelineEvent>();
  const starts = new Map<TimelineEvent, TimelineEvent | undefined>();
  for (const event of events) {
    if (event.kind === "callSent") open.set(event.call, event);
    if (event.kind === "callEnded") starts.set(event, open.get(event.call));
    if (event.kind === "paymentSent") open.set(event.payment, event);
    if (event.kind === "paymentEnded") starts.set(event, open.get(event.payment));
  }
  return starts;
}

function describe(
  event: TimelineEvent,
  start: TimelineEvent | undefined,
  hasEnded: boolean,
  describeFault: (spec: FaultSpec) => string,
): Description | undefined {
  switch (event.kind) {
    case "callSent":
      if (event.isStream) return [`app → ${event.node}`, formatCall(event)];
      return hasEnded ? undefined : [`app → ${event.node}`, `${formatCall(event)} → no reply`];
    case "callMessage":
      return event.direction === "request"
        ? [`app → ${event.node}`, `${event.method}: ${describeRequest(event)}`]
        : [`app ← ${event.node}`, `${event.method}: ${describeResponse(event)}`];
    case "callEnded":
      return start?.kind === "callSent" ? describeEnd(event, start) : undefined;
    case "paymentSent":
      return hasEnded ? undefined : ["money", `${formatPayment(event)}: still in flight`];
    case "paymentEnded":
      if (start?.kind !== "paymentSent") return undefined;
      return ["money", `${formatPayment(start)}: ${event.isSettled ? "settled" : "failed"}`];
    case "labAction":
      return [event.category, event.description];
    case "knobsTurned":
      // A fault at a point holds the nodes during its outage.
      if ("holdIn" in event.changes) return undefined;
      return ["fault", `${event.node} has the override ${JSON.stringify(event.changes)}`];
    case "killed":
      return ["fault", `${event.node} was killed${event.killedBy ? " by its watchdog" : ""}`];
    case "state":
      return event.state === "SERVER_ACTIVE" ? ["lab", `${event.node} serves`] : undefined;
    default: {
      const label = labels[event.kind];
      if (label === undefined) return undefined;
      const { words } = eventWords(event, describeFault);
      return [label, "node" in event ? `${event.node} ${words}` : words];
    }
  }
}

/** Formats a call with its request. A call to an unknown REST route is shown as its HTTP method and path. */
const formatCall = (event: EventOf<"callSent">) =>
  event.method.includes("/") ? event.method : `${event.method}(${describeRequest(event)})`;

const formatPayment = ({ satoshis, from, to, payment }: EventOf<"paymentSent">) =>
  `${formatSatoshis(satoshis)} sat from ${from} to ${to} (${payment.slice(0, 8)}…)`;

function describeEnd(
  event: EventOf<"callEnded">,
  start: EventOf<"callSent">,
): Description | undefined {
  const { node, method, code, message, tookMs } = event;
  // A node cannot tell a client that cancels from a connection that closes.
  const error =
    message === undefined
      ? "canceled or disconnected"
      : `${code} ${JSON.stringify(message.slice(0, 160))}`;
  if (start.isStream) {
    // The last message of a payment already says that it is over.
    if (code === "OK" && /^(Send|Track)Payment(V2)?$/.test(method)) return undefined;
    return [`app ← ${node}`, `${method} ended: ${code === "OK" ? "OK" : error}`];
  }
  const result = code === "OK" ? describeResponse(event) || "OK" : error;
  const duration = tookMs < 500 ? "" : `, after ${formatSeconds(tookMs, 1)}`;
  return [`app → ${node}`, `${formatCall(start)} → ${result}`, duration];
}
