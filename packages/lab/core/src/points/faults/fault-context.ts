import {
  type Clock,
  ignoreTimeout,
  LinkedAbortController,
  poll,
  withTimeout,
} from "@leaderlab/clock";
import type { ChannelNetwork } from "@leaderlab/lnd-sim";
import type { RealLab } from "@leaderlab/real-lnd";
import type { LabLifecycle } from "../../nodes/lab-lifecycle.ts";
import type { AppCall, Cut } from "../app-call.ts";
import { flushResponses, type Injection } from "../injection.ts";

/** How long a payment to the leader may delay a fault. The payment may be waiting for the app. */
const paymentTimeoutMs = 1000;

/** The state and dependencies that a fault's `run` receives. */
export interface FaultContext {
  readonly injection: Injection;
  readonly lifecycle: LabLifecycle;
  /** The hex public key of your node. */
  readonly identity: string;
  /** A clock that is never paused. */
  readonly realClock: Clock;
  /** The app's calls that the leader had open when the fault began. */
  readonly calls: readonly AppCall[];
  /** The call that has reached the point, unless the point is an event such as `unpaid`. */
  readonly trigger: AppCall | undefined;
  /** The counterparty's payments that are under way. */
  readonly payments: ReadonlySet<Promise<unknown>>;
  /** The real programs, unless the nodes are simulated. */
  readonly real: Pick<RealLab, "waitForHtlcCommit" | "drain"> | undefined;
  /** Undefined if the lab has no chain. */
  readonly network: Pick<ChannelNetwork, "height" | "mineInTurns"> | undefined;
}

/** Lets the counterparty's payments finish, so that a fault never fails one by chance. */
export async function waitForPayments({
  lifecycle,
  realClock,
  payments,
}: Pick<FaultContext, "lifecycle" | "realClock" | "payments">): Promise<void> {
  await withTimeout(realClock, paymentTimeoutMs, Promise.allSettled(payments), {
    signal: lifecycle.cluster.peers.signal,
  }).catch(ignoreTimeout);
}

/** Loses all further messages of the leader's calls, and of new ones until service is resumed. */
export function cutCalls({ calls, injection }: FaultContext, cut: Cut): void {
  for (const call of calls) call.cut = cut;
  injection.cutsNewCalls = cut;
}

/** Resets the app's connections to the leader and to the proxy. It can connect again at once. */
export async function resetConnections({ injection, lifecycle }: FaultContext): Promise<void> {
  const { cluster } = lifecycle;
  await flushResponses();
  injection.cutsNewCalls = undefined;
  for (const target of [injection.leader.name, ...(cluster.proxy ? ["proxy"] : [])]) {
    const reset = await cluster.fault({ kind: "reset", link: `client:${target}` });
    await reset.undo();
  }
}

/**
 * Waits for `timeoutMs` of real time, or until `isDone` returns true or the fault has to end.
 * Resolves with true only if `isDone` returned true. Rejects if the lab stops.
 */
export async function waitFor(
  { injection, lifecycle, realClock }: FaultContext,
  timeoutMs: number,
  isDone?: () => boolean,
): Promise<boolean> {
  const stopSignal = lifecycle.cluster.peers.signal;
  const link = new LinkedAbortController(injection.signal, stopSignal);
  const { signal } = link;
  const waiting = isDone
    ? poll(realClock, isDone, { timeoutMs, intervalMs: 5, signal })
    : realClock.sleep(timeoutMs, signal);
  const result = await waiting.catch(() => false).finally(() => link.unlink());
  stopSignal.throwIfAborted();
  return result === true;
}
