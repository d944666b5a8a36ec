import { checkRpcAllowed } from "@leaderlab/lnd-sim";
import { flushResponses } from "../injection.ts";
import { spends } from "../point-names.ts";
import { isAnsweredRequest } from "../traced-call.ts";
import { type FaultContext, resetConnections, waitFor } from "./fault-context.ts";

/** The states in which a starting lnd has its ports open, but refuses calls. */
const startupStates = ["WAITING_TO_START", "LOCKED", "UNLOCKED"] as const;
/** How long the errors go on for an app that has yet to ask about its broken payment. */
const askTimeoutMs = 3000;

/**
 * Shows the app a restart of lnd without the gap in which its port is closed: open calls end as at a
 * graceful stop, and new ones get the errors of each startup state in turn. The node keeps running.
 */
export async function reboot(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  const { leader, fault, later } = injection;
  const states = [...startupStates];
  injection.onRequest = ({ path }) => {
    const refusal = checkRpcAllowed(states.shift() ?? "UNLOCKED", path);
    if (refusal !== undefined) throw refusal;
  };
  for (const call of calls) call.cut = "graceful";
  try {
    await leader.endStreams();
    await flushResponses();
    // lnd ends its other calls by closing their connections.
    if (calls.some(({ trace }) => trace.end === undefined)) await resetConnections(context);
    await waitFor(context, fault.durationMs);
    if (calls.some(({ trace }) => spends(trace.method)))
      await waitFor(context, askTimeoutMs, () => later.some(isAnsweredRequest));
  } finally {
    injection.onRequest = undefined;
  }
}
