import { type Channel, findNextChannel, type Ledger, type WireFailure } from "@leaderlab/ledger";
import { toPolicyRecords } from "../htlc/custom-records.ts";
import type { AttemptFailure, PaymentRoute } from "../htlc/payment-record.ts";
import { interpretResult } from "../routing/interpret-result.ts";
import type { AttemptResult } from "./payment-state.ts";

/** The failure codes that include a channel update (BOLT 4). */
const codesWithUpdate: ReadonlySet<WireFailure> = new Set([
  "AMOUNT_BELOW_MINIMUM",
  "FEE_INSUFFICIENT",
  "INCORRECT_CLTV_EXPIRY",
  "EXPIRY_TOO_SOON",
  "CHANNEL_DISABLED",
  "TEMPORARY_CHANNEL_FAILURE",
]);

/** The node that sent a failed attempt. */
export interface FailureContext {
  readonly identity: string;
  readonly ledger: Ledger | undefined;
  /** Whether an interceptor failed the HTLC. Its update describes the incoming channel. */
  readonly isIntercepted?: boolean | undefined;
}

/**
 * Returns a failure as the payer sees it, and applies its channel update to the payer's graph.
 * `reason` is set if retrying over another route cannot help.
 */
export function failedAttempt(
  reported: AttemptFailure,
  route: PaymentRoute,
  { identity, ledger, isIntercepted }: FailureContext,
): AttemptResult {
  const { hops } = route;
  const withReason = (failure: AttemptFailure) => ({
    failure,
    reason: interpretResult(route, failure).reason,
  });
  const { code, sourceIndex } = reported;
  const introduction = hops.findIndex(({ blindingPoint }) => blindingPoint !== undefined) + 1;
  if (introduction > 0 && introduction < hops.length && sourceIndex >= introduction) {
    // A blinded path does not reveal what went wrong inside it.
    return withReason({ ...reported, code: "INVALID_ONION_BLINDING", sourceIndex: introduction });
  }
  const channelId = hops[isIntercepted ? sourceIndex - 1 : sourceIndex]?.chanId ?? "";
  const source = hops[sourceIndex - 1]?.pubKey ?? identity;
  const channel =
    ledger && codesWithUpdate.has(code)
      ? (findNextChannel(ledger, source, channelId) ?? ledger.channelOf(channelId))
      : undefined;
  const isCircular =
    !isIntercepted &&
    channelId === hops[sourceIndex - 1]?.chanId &&
    code === "TEMPORARY_CHANNEL_FAILURE";
  if (channel === undefined || isCircular) return withReason(reported);
  ledger?.gossip.applyUpdate(identity, channel, source);
  return withReason({ ...reported, ...buildChannelUpdate(channel, channelId, source) });
}

function buildChannelUpdate(
  channel: Channel,
  chanId: string,
  from: string,
): Pick<AttemptFailure, "update" | "updateRecords"> {
  const to = channel.peerOf(from);
  const policy = channel.policies.get(from);
  if (policy === undefined) return {};
  const update = {
    chan_id: chanId,
    timestamp: policy.updatedAt,
    message_flags: 1,
    channel_flags: (from < to ? 0 : 1) + (policy.isDisabled ? 2 : 0),
    time_lock_delta: policy.timeLockDelta,
    htlc_minimum_msat: String(policy.minHtlcMsat),
    htlc_maximum_msat: String(policy.maxHtlcMsat),
    base_fee: Number(BigInt.asUintN(32, policy.baseFeeMsat)),
    fee_rate: Number(policy.feeRate),
  };
  return { update, updateRecords: toPolicyRecords(policy) };
}
