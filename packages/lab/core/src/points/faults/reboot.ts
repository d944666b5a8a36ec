import {
  checkRpcAllowed,
  createStateHub,
  type StateHub,
  type WalletState,
} from "@leaderlab/lnd-node";
import { flushResponses } from "../injection.ts";
import { spends } from "../point-names.ts";
import { isAboutFunds, isSubscription } from "../traced-call.ts";
import { describeMissed, describeMoment } from "./describe-moment.ts";
import { type FaultContext, resetConnections, waitFor } from "./fault-context.ts";
import type { FaultKind } from "./fault-kind.ts";

/** The states through which a starting lnd passes. It refuses calls up to UNLOCKED. */
const states = ["WAITING_TO_START", "LOCKED", "UNLOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"] as const;
type State = (typeof states)[number];
/** How long the errors go on for an app that has not asked lnd yet. */
const askTimeoutMs = 3000;

/**
 * Shows the app a restart of lnd without the gap in which its port is closed: open calls end as at a
 * graceful stop, and new ones get the errors of each startup state in turn. The State service reports
 * the same states, but the node keeps running.
 */
export const reboot: FaultKind<"reboot"> = {
  name: "reboot",
  run: imitateRestart,
  describe: (injection) =>
    `${injection.leader.name} began to answer as a restarting lnd does ${describeMoment(injection.fault.point)}.${describeMissed(injection)}`,
  usualFix: {
    text: "A lookup that fails says nothing about the payment or invoice. Keep it pending, and ask again.",
    isSupported({ later }) {
      const last = later.findLast((call) => isAboutFunds(call) && !isSubscription(call));
      return last?.end?.code === "UNKNOWN" && !spends(last.method);
    },
  },
};

async function imitateRestart(context: FaultContext): Promise<void> {
  const { injection, calls } = context;
  const { leader, fault } = injection;
  const hub = createStateHub();
  // After a broken spend, a health check or the poll of an invoice must not use up the errors.
  const question = calls.some(({ trace }) => spends(trace.method))
    ? /Payment|Transaction|^Send|Channels/
    : /./;
  let hasAsked = false;
  injection.shownStates = hub;
  injection.caveat = "Your app made no request while lnd answered with errors";
  injection.onRequest = ({ path, trace }) => {
    // The wallet unlocks itself first, as with a password file, so an app's UnlockWallet comes too late.
    const check = (state: WalletState) => checkRpcAllowed(state, path, leader.lndRelease);
    const refusal = check(hub.state) ?? check("UNLOCKED");
    if (refusal === undefined) return undefined;
    advance(hub, hub.state === "WAITING_TO_START" ? "LOCKED" : "UNLOCKED");
    if (!isSubscription(trace)) {
      injection.caveat = undefined;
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
    await waitFor(context, askTimeoutMs, () => hasAsked || injection.hasAppExited);
  } finally {
    injection.onRequest = undefined;
    advance(hub, "SERVER_ACTIVE");
  }
}

/** Moves through each state up to `target`, unless that has been reached. */
function advance(hub: StateHub, target: State): void {
  const from = states.indexOf(hub.state as State);
  for (const state of states.slice(from + 1, states.indexOf(target) + 1)) hub.move(state);
}
