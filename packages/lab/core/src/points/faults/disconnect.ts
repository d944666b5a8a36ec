import type { MessageOutcome } from "@leaderlab/rpc";
import { takesCalls } from "../../nodes/takes-calls.ts";
import { parsePoint, spends } from "../point-names.ts";
import { isAnsweredRequest } from "../traced-call.ts";
import { cutCalls, type FaultContext, resetConnections, waitFor } from "./fault-context.ts";
import type { FaultKind } from "./fault-kind.ts";

/** How long the request waits for the app to ask lnd anything. */
const askTimeoutMs = 10_000;
/** How much longer it then waits, for an app that asks several times before it gives up. */
const minHoldMs = 3000;
/** How long the request may take to have its effect. */
const effectTimeoutMs = 1000;

/**
 * Breaks the app's connections, and lets the request at the point take effect only after the app has
 * asked about it. Real lnd does that when its database is slow: it goes on with a call whose caller
 * has gone, and knows nothing of the call until the first write commits.
 *
 * If the app spends again meanwhile, the first request goes first, as it usually does in lnd's database.
 */
export const disconnect: FaultKind<"disconnect"> = {
  name: "disconnect",
  restriction: {
    test: ({ kind, method }) => kind === "before" && spends(method),
    text: "before a call that spends, such as before:SendPaymentV2 or before:SendCoins",
  },
  run: delayRequest,
  describe: ({ fault }) =>
    `The connection broke while ${parsePoint(fault.point).method} was waiting inside lnd, which went on with it later.`,
};

async function delayRequest(context: FaultContext): Promise<void> {
  const { injection, trigger } = context;
  let decide = (_outcome: MessageOutcome) => {};
  const lateRequest = new Promise<MessageOutcome>((resolve) => {
    decide = resolve;
  });
  if (trigger) trigger.lateRequest = lateRequest;
  const takenEffect = lateRequest
    .then(() => waitFor(context, effectTimeoutMs, () => trigger?.trace.end !== undefined))
    .catch(() => {});
  let hasSpentAgain = false;
  injection.onRequest = ({ trace }) => {
    if (!spends(trace.method)) return undefined;
    hasSpentAgain = true;
    return takenEffect;
  };
  cutCalls(context, "abrupt");
  try {
    await resetConnections(context);
    await injection.resumeService();
    const hasAsked = () => hasSpentAgain || injection.later.some(isAnsweredRequest);
    if (await waitFor(context, askTimeoutMs, hasAsked))
      await waitFor(context, Math.max(minHoldMs, injection.fault.durationMs), () => hasSpentAgain);
  } finally {
    decide(takesCalls(injection.leader) ? "pass" : "lose");
    await takenEffect;
    injection.onRequest = undefined;
  }
}
