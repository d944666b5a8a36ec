/** Describes a fault from what the lab has observed. */
import type { ArmedFault, Fault, FaultCalls } from "../points/faults/fault-kind.ts";
import type { Injection } from "../points/injection.ts";
import { isSubscription, type TracedCall } from "../points/traced-call.ts";

const maxListedCalls = 6;

/** What happened in the run of one fault. */
export interface FaultDescription {
  readonly fault: Fault;
  /** What the fault did, and when. */
  readonly cause: string;
  /** Whether a payment has failed because the next leader's channels were not active yet. */
  readonly hasPaidTooEarly?: boolean;
  /** How the calls ended that the app had open. */
  readonly appSaw: string;
  /** The calls that it made afterwards. */
  readonly appThen: string;
  /** The app's calls in the run of the fault. */
  readonly calls: FaultCalls;
  /** The calls that it has made since the fault, including those of later runs. */
  readonly allLaterCalls: readonly TracedCall[];
}

/** Describes a fault, and the app's calls up to now. */
export function describeFault(injection: Injection<ArmedFault>): FaultDescription {
  const { fault, later } = injection;
  const interrupted = injection.interrupted.filter(
    (call) => !fault.kind.sparesCalls || !isSubscription(call),
  );
  return {
    fault,
    cause: fault.kind.describe(injection),
    hasPaidTooEarly: injection.hasPaidTooEarly,
    appSaw: describeCalls(interrupted) ?? "Nothing, because it had no call open.",
    appThen:
      (describeCalls(later) ?? "No further call of this run reached a node.") +
      (injection.isTraceTruncated ? " Its later calls were not traced." : ""),
    calls: { interrupted, later: [...later] },
    allLaterCalls: later,
  };
}

/** Lists calls with their outcomes, and counts those that repeat. Returns undefined for none. */
function describeCalls(calls: readonly TracedCall[]): string | undefined {
  const counts = new Map<string, number>();
  for (const text of calls.map(describeCall)) counts.set(text, (counts.get(text) ?? 0) + 1);
  const texts = [...counts].map(([text, count]) => (count > 1 ? `${text} (${count} times)` : text));
  if (texts.length > maxListedCalls) texts.splice(maxListedCalls, Infinity, "and more");
  return texts.length === 0 ? undefined : `${texts.join("; ")}.`;
}

function describeCall({ method, settleIndex, lastState, end }: TracedCall): string {
  const name = settleIndex === undefined ? method : `${method} with settle_index ${settleIndex}`;
  const sent = lastState ? `sent ${lastState}` : "";
  if (end?.code === "OK" && !method.startsWith("Subscribe"))
    return `${name} ${sent || "succeeded"}`;
  return `${name} ${sent && `${sent} and `}${describeEnd(end)}`;
}

function describeEnd(end: TracedCall["end"]): string {
  if (end === undefined) return "is still running";
  if (end.code === "OK") return "ended with status OK";
  // A node cannot tell a client that cancels from a connection that closes.
  if (end.code === "CANCELLED") return "was disconnected";
  return `failed with ${end.code} "${end.message.slice(0, 100)}"`;
}
