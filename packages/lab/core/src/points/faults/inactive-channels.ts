/**
 * lnd dials its peers in the background, so it serves for a moment before its channels are active.
 * A payment in that window fails with INSUFFICIENT_BALANCE.
 */

import { DialHold, dialingMs } from "@leaderlab/lnd-lightning";
import { parsePoint, sendsPayment } from "../point-names.ts";
import type { TracedCall } from "../traced-call.ts";
import { type FaultContext, waitFor } from "./fault-context.ts";

/** Delays the next leader's peer connections, unless that would hide a bug or only waste time. */
export function holdDialing(context: FaultContext): void {
  const { identity, injection, lifecycle } = context;
  if (!needsWindow(context)) return;
  injection.dialHold = new DialHold();
  lifecycle.cluster.lightning.dialHolds?.set(identity, injection.dialHold);
}

/**
 * Ends the window of a leader that now serves. It lasts for the longest dial delay of `lag`, or for
 * the shortest once the app has noticed it, so that a sweep seldom waits. Never rejects.
 */
export async function endWindow(context: FaultContext): Promise<void> {
  const { injection, realClock } = context;
  const { dialHold, later } = injection;
  if (dialHold === undefined) return;
  const [minMs, maxMs] = dialingMs;
  const endMs = realClock.now() + maxMs;
  try {
    await waitFor(context, maxMs, () => dialHold.isReleased || later.some(showsChannels));
    await waitFor(context, Math.min(minMs, endMs - realClock.now()), () => dialHold.isReleased);
  } catch {
    // The lab has stopped.
  } finally {
    dialHold.release();
  }
}

/** Whether a call has shown the app if the channels are active. Health checks poll GetInfo, so it is left out. */
const showsChannels = ({ method, lastState }: TracedCall) =>
  lastState !== undefined && (sendsPayment(method) || method === "ListChannels");

function needsWindow({ identity, injection, lifecycle, payments }: FaultContext): boolean {
  const channels = lifecycle.cluster.lightning.ledger?.channelsOf(identity) ?? [];
  const open = channels.filter(({ status }) => status === "open");
  if (open.length === 0 || payments.size > 0) return false;
  const { kind, method = "", state } = parsePoint(injection.fault.point);
  if (kind === "before" && sendsPayment(method)) return true;
  // An app that pays again after these points pays twice, and a failure would hide that.
  const hasPaid = sendsPayment(method) ? state !== "FAILED" : state === "SUCCEEDED";
  if (kind === "in-flight" || hasPaid) return false;
  // An HTLC cannot end without its channel, so the run would only wait for the window.
  return open.every(({ htlcs }) => htlcs.length === 0);
}
