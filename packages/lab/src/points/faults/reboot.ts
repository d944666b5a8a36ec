import { checkRpcAllowed } from "@leaderlab/lnd-sim";
import { flushResponses } from "../injection.ts";
import { spends } from "../point-names.ts";
import { isSubscription } from "../traced-call.ts";
import { type FaultContext, resetConnections, waitFor } from "./fault-context.ts";

/** The states in which a starting lnd has its ports open, but refuses calls. */
const startupStates = ["WAITING_TO_START", "LOCKED", "UNLOCKED"] as const;
/** How long the errors go on for an app that has not asked lnd yet. */
const askTimeoutMs = 3000;

/**
 * Shows the app a restart of lnd without the gap in which its port is closed: open calls end as at a
 * graceful stop, and new ones get the errors of each startup state in turn. The node keeps running.
 */
export async function reboot(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  const { leader, fault } = injection;
  const states = [...startupStates];
  // After a broken spend, a health check or the poll of an invoice must not use up the errors.
  const question = calls.some(({ trace }) => spends(trace.method))
    ? /Payment|Transaction|^Send|Channels/
    : /./;
  let hasAsked = false;
  injection.onRequest = ({ path, trace }) => {
    const refusal = checkRpcAllowed(states.shift() ?? "UNLOCKED", path);
    if (refusal === undefined) return undefined;
    if (!isSubscription(trace)) {
      injection.refusedCount += 1;
      hasAsked ||= question.test(trace.method);
    }
    throw refusal;
  };
  for (const call of calls) call.cut = "graceful";
  try {
    await leader.endStreams();
    await flushResponses();
    // lnd ends its other calls by closing their connections.
    if (calls.some(({ trace }) => trace.end === undefined)) await resetConnections(context);
    await waitFor(context, fault.durationMs);
    await waitFor(context, askTimeoutMs, () => hasAsked);
  } finally {
    injection.onRequest = undefined;
  }
}
