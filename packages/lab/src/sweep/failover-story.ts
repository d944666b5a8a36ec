/** Describes a failover from what the lab has observed. */
import type { Failover } from "../points/failover.ts";
import { parsePoint } from "../points/point-names.ts";
import type { TracedCall } from "../points/traced-call.ts";

const maxListedCalls = 6;

/** Says what lnd had done when it failed. */
export function describePoint({ failure, leader, wasPaidFirst }: Failover): string {
  const { kind, method, state } = parsePoint(failure.point);
  const failed = `${leader.name} was ${failure.by === "kill" ? "killed" : "stopped"}`;
  const reply = state === undefined ? "its reply" : `its report of ${state}`;
  const text = {
    before: `${failed} before ${method} took effect.`,
    lost: `${failed} after it had handled ${method}, and ${reply} was lost.`,
    "in-flight": `${failed} with a payment in flight, which the next leader took over.`,
    unpaid: `${failed} just before the customer went to pay.`,
  }[kind];
  return wasPaidFirst ? `${text} The next leader was paid before your app reached it.` : text;
}

/** Lists calls with their outcomes, and counts those that repeat. Returns undefined for none. */
export function describeCalls(calls: readonly TracedCall[]): string | undefined {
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
