/** Describes a fault from what the lab has observed. */
import { formatSeconds } from "@leaderlab/clock";
import { type Fault, isFailover } from "../points/fault-kinds.ts";
import type { Injection } from "../points/injection.ts";
import { parsePoint } from "../points/point-names.ts";
import { isSubscription, type TracedCall } from "../points/traced-call.ts";

const maxListedCalls = 6;

/** What happened in the run of one fault. */
export interface FaultDescription {
  readonly fault: Fault;
  /** What the fault did, and when. */
  readonly cause: string;
  /** How the calls ended that the app had open. */
  readonly appSaw: string;
  /** The calls that it made afterwards. */
  readonly appThen: string;
  /** The app's calls, including those of later runs. */
  readonly calls: Pick<Injection, "interrupted" | "later">;
}

/** Describes a fault, and the app's calls up to now. */
export function describeFault(injection: Injection): FaultDescription {
  const { fault, later } = injection;
  // A stall leaves subscriptions alone.
  const interrupted = injection.interrupted.filter(
    (call) => fault.kind !== "stall" || !isSubscription(call),
  );
  return {
    fault,
    cause: describeCause(injection),
    appSaw: describeCalls(interrupted) ?? "Nothing, because it had no call open.",
    appThen: describeCalls(later) ?? "No further call of this run reached a node.",
    calls: injection,
  };
}

function describeCause({ fault, leader, wasPaidFirst }: Injection): string {
  const { kind, method, state } = parsePoint(fault.point);
  const duration = formatSeconds(fault.durationMs);
  if (fault.kind === "stall") {
    return kind === "unpaid"
      ? `The customer waited ${duration} before paying.`
      : `The payment stayed in flight for ${duration}.`;
  }
  if (fault.kind === "disconnect")
    return `The connection broke while ${method} was waiting inside lnd, which went on with it later.`;
  const event = {
    kill: `${leader.name} was killed`,
    stop: `${leader.name} was stopped`,
    reboot: `${leader.name} began to answer as a restarting lnd does`,
    crash: "Your app was killed",
  }[fault.kind];
  const reply = state === undefined ? "its reply" : `its report of ${state}`;
  const hasSuccessor = isFailover(fault);
  const moment = {
    before: `before ${method} took effect`,
    lost: `after ${fault.kind === "crash" ? "lnd" : "it"} had handled ${method}, and ${reply} was lost`,
    "in-flight": `with a payment in flight${hasSuccessor ? ", which the next leader took over" : ""}`,
    unpaid: "just before the customer went to pay",
  }[kind];
  const paidFirst = hasSuccessor
    ? " The next leader was paid before your app reached it."
    : " The payment arrived before your app was back.";
  return `${event} ${moment}.${wasPaidFirst ? paidFirst : ""}`;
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
