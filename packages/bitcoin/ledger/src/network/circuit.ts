import type { FailedHtlc, HeldForward, HtlcAmount, HtlcKey } from "../htlcs/htlc-progress.ts";
import type { WireFailure } from "../htlcs/htlc-refusal.ts";
import { directionOf, type RouteHop } from "../routes/route.ts";
import type { Attempt, Leg } from "./attempt-table.ts";
import type { HtlcNotice, LedgerEvent } from "./events.ts";

export const zeroAmount: HtlcAmount = { amountMsat: 0n, timeLock: 0 };

/** Whether an HTLC is in a channel that is closing. */
export function isOnChain(leg: Leg | undefined): boolean {
  return leg?.channel.closing !== undefined;
}

/** Returns the key under which an attempt waits at an HTLC. */
export function formatHtlcKey({ node, channelId, htlcIndex }: Required<HtlcKey>): string {
  return `${node}:${channelId}:${htlcIndex}`;
}

/**
 * Returns a circuit's key in the table of waiting attempts. Without a node, it tries both sides of
 * the channel.
 */
export function resolveKey(
  waiting: ReadonlyMap<string, Attempt>,
  { node, channelId, htlcIndex }: HtlcKey,
): string {
  if (node !== undefined) return formatHtlcKey({ node, channelId, htlcIndex });
  const suffix = `:${channelId}:${htlcIndex}`;
  return [...waiting.keys()].find((key) => key.endsWith(suffix)) ?? suffix;
}

/** Returns the node at a position in the route. The payer is 0. */
export function nodeAt({ from, route }: Attempt, position: number): string {
  return route.hops[position - 1]?.to ?? from;
}

/** Returns the position of an attempt's first own leg, which is 0 unless it is a remainder. */
export function getFirstPosition({ split }: Attempt): number {
  return split?.position ?? 0;
}

/** Describes the leg at an index as its receiver's interceptor sees it, unless that is the payee. */
export function describeForward(attempt: Attempt, index: number): HeldForward | undefined {
  const { legs, route, hash } = attempt;
  const [leg, hop] = [legs[index] as Leg, route.hops[index] as RouteHop];
  const nextChannel = route.hops[index + 1]?.channelId;
  if (nextChannel === undefined) return undefined;
  const key = { node: hop.to, channelId: leg.channel.id, htlcIndex: leg.htlc.index };
  const { wireRecords = {} } = leg;
  return { ...key, ...htlcAmount(leg), wireRecords, status: "held", hash, hop, nextChannel };
}

/** Returns a failure that the node at `sourceIndex` reports. */
export function failureAt(attempt: Attempt, sourceIndex: number, code: WireFailure): FailedHtlc {
  const { outgoingChannel } = circuitAt(attempt, sourceIndex);
  const direction = directionOf(outgoingChannel, nodeAt(attempt, sourceIndex));
  return { status: "failed", code, sourceIndex, direction };
}

/** Returns an HTLC's amount and expiry, or zeros if there is none. */
export function htlcAmount(leg: Leg | undefined): HtlcAmount {
  return leg ? { amountMsat: leg.htlc.amountMsat, timeLock: leg.htlc.expiry } : zeroAmount;
}

/** Describes the incoming and outgoing HTLCs at a position in the route. */
export function circuitAt(
  { legs, route }: Attempt,
  position: number,
): Omit<HtlcNotice, "type" | "change"> {
  const [incoming, outgoing] = [legs[position - 1], legs[position]];
  return {
    incomingChannel: incoming?.channel.id ?? "0",
    incomingIndex: incoming?.htlc.index ?? 0,
    outgoingChannel: outgoing?.channel.id ?? route.hops[position]?.channelId ?? "0",
    outgoingIndex: outgoing?.htlc.index ?? 0,
  };
}

/** Returns the HTLC event of the node at a position in the route. */
export function toHtlcEvent(
  attempt: Attempt,
  position: number,
  change: HtlcNotice["change"],
): LedgerEvent {
  const isPayee = position === attempt.route.hops.length;
  const type = position === 0 ? "SEND" : isPayee ? "RECEIVE" : "FORWARD";
  return { kind: "htlc", htlc: { ...circuitAt(attempt, position), type, change } };
}

/** Returns the final HTLC event for the receiver of a leg. */
export function toFinalEvent(
  { channel, htlc }: Leg,
  outcome: { readonly isSettled: boolean; readonly isOnChain?: boolean },
): LedgerEvent {
  const incoming = { incomingChannel: channel.id, incomingIndex: htlc.index };
  const circuit = { ...incoming, outgoingChannel: "0", outgoingIndex: 0 };
  return {
    kind: "htlc",
    htlc: { ...circuit, type: "UNKNOWN", change: { kind: "final", ...outcome } },
  };
}

/** Whether a leg's channel is closing, is inactive or has a paused side. */
export function isBlocked(leg: Leg, isFrozen?: (identity: string) => boolean): boolean {
  const { isActive, terms } = leg.channel;
  return (
    isOnChain(leg) || !isActive || Boolean(isFrozen?.(terms.funder) || isFrozen?.(terms.fundee))
  );
}

/** Notes on a blocked HTLC how its receiver has decided, in case it must be resolved on chain. */
export function recordDecision({ channel, htlc }: Leg, preimage: string | undefined): void {
  if (preimage === undefined) channel.edit(htlc).isCanceled = true;
  else channel.edit(htlc).preimage = preimage;
}
