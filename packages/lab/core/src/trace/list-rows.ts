/** Turns the events of a trace into the rows of its summary. */
import { formatSeconds } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import {
  describeRequest,
  describeResponse,
  eventWords,
  formatSatoshis,
} from "@leaderlab/cluster-core/state";
import { describeFault } from "@leaderlab/cluster-faults";

export interface Row {
  readonly unixMs: number;
  /** Who spoke, as in `app → lnd-1`, or else `money`, `fault` or `lab`. */
  readonly label: string;
  readonly text: string;
  /** Rows with the same key say the same thing, apart from how long it took. */
  readonly key: string;
  /** Whether it is a call that has gone well. Such rows are the first to be left out. */
  readonly isRoutine: boolean;
}

type EventOf<Kind> = Extract<TimelineEvent, { kind: Kind }>;

/** The labels of the events that have a row in their usual words. */
const labels: Partial<Record<TimelineEvent["kind"], string>> = {
  faultInjected: "fault",
  faultUndone: "fault",
  killed: "fault",
  stopping: "fault",
  paused: "fault",
  resumed: "fault",
  etcdStopped: "fault",
  postgresStopped: "fault",
  postgresPaused: "fault",
  bitcoindStopped: "fault",
  postgresStarted: "lab",
  postgresResumed: "lab",
  bitcoindStarted: "lab",
  exited: "lab",
  leaseExpired: "lab",
  timeAdvanced: "lab",
  blocksMined: "lab",
  channelOpened: "money",
  channelClosed: "money",
};

/** Lists what has happened from index `from` on. A call and its reply are one row, as is a payment. */
export function listRows(events: readonly TimelineEvent[], from: number): readonly Row[] {
  const index = indexEvents(events);
  return events.slice(from).flatMap((event) => {
    const [label, text, key = text] = describe(event, index) ?? [];
    if (label === undefined || text === undefined) return [];
    const hasFailed = event.kind === "callEnded" && event.code !== "OK";
    const isRoutine = ("call" in event && !hasFailed) || event.kind === "blocksMined";
    return { unixMs: event.unixMs, label, text, key: `${label} ${key}`, isRoutine };
  });
}

/** Relates the events of each call and of each payment. */
function indexEvents(events: readonly TimelineEvent[]) {
  const starts = new Map<number, EventOf<"callSent">>();
  const payments = new Map<string, EventOf<"paymentSent">>();
  /** The start of each call or payment that has ended, by its end. A retry has the same hash. */
  const startsByEnd = new Map<TimelineEvent, TimelineEvent | undefined>();
  for (const event of events) {
    if (event.kind === "callSent") starts.set(event.call, event);
    if (event.kind === "callEnded") startsByEnd.set(event, starts.get(event.call));
    if (event.kind === "paymentSent") payments.set(event.payment, event);
    if (event.kind === "paymentEnded") startsByEnd.set(event, payments.get(event.payment));
  }
  return { startsByEnd, ended: new Set(startsByEnd.values()) };
}

type Description = readonly [label: string, text: string, key?: string];

function describe(
  event: TimelineEvent,
  { startsByEnd, ended }: ReturnType<typeof indexEvents>,
): Description | undefined {
  const start = startsByEnd.get(event);
  switch (event.kind) {
    case "callSent":
      if (event.isStream) return [`app → ${event.node}`, formatCall(event)];
      if (ended.has(event)) return undefined;
      return [`app → ${event.node}`, `${formatCall(event)} → no reply`];
    case "callMessage":
      return event.direction === "request"
        ? [`app → ${event.node}`, `${event.method}: ${describeRequest(event)}`]
        : [`app ← ${event.node}`, `${event.method}: ${describeResponse(event)}`];
    case "callEnded":
      return describeEnd(event, start as EventOf<"callSent">);
    case "paymentSent":
      return ended.has(event) ? undefined : ["money", `${formatPayment(event)}: still in flight`];
    case "paymentEnded":
      if (start?.kind !== "paymentSent") return undefined;
      return ["money", `${formatPayment(start)}: ${event.isSettled ? "settled" : "failed"}`];
    case "labAction":
      return [event.category, event.description];
    case "knobsTurned":
      // A fault at a point holds the nodes during its outage.
      if ("holdIn" in event.changes) return undefined;
      return ["fault", `${event.node} has the override ${JSON.stringify(event.changes)}`];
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

const formatCall = (event: EventOf<"callSent">) => `${event.method}(${describeRequest(event)})`;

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
  const text = `${formatCall(start)} → ${code === "OK" ? describeResponse(event) || "OK" : error}`;
  const duration = tookMs < 500 ? "" : `, after ${formatSeconds(tookMs, 1)}`;
  return [`app → ${node}`, text + duration, text];
}
