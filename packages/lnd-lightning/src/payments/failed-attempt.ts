import type { Ledger, WireFailure } from "@leaderlab/ledger";
import type {
  AttemptFailure,
  FailureReason,
  PaymentHop,
  PaymentRoute,
} from "../htlc/payment-record.ts";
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

/**
 * Returns a failure as the payer sees it. `reason` is set if retrying over another route cannot
 * help.
 */
export function failedAttempt(
  failure: AttemptFailure,
  { hops }: PaymentRoute,
  ledger: Ledger | undefined,
): AttemptResult {
  const introduction = hops.findIndex(({ blindingPoint }) => blindingPoint !== undefined) + 1;
  if (introduction > 0 && introduction < hops.length && failure.sourceIndex >= introduction) {
    // A blinded path does not reveal what went wrong inside it.
    return { failure: { ...failure, code: "INVALID_ONION_BLINDING", sourceIndex: introduction } };
  }
  const hop = hops[failure.sourceIndex];
  const update =
    hop && ledger && codesWithUpdate.has(failure.code)
      ? buildChannelUpdate(ledger, hop)
      : undefined;
  return { failure: { ...failure, update }, reason: terminalReason(failure) };
}

function terminalReason({ code, sourceIndex }: AttemptFailure): FailureReason | undefined {
  if (code === "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS")
    return "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS";
  const isLocalFailure =
    sourceIndex === 0 && (code === "EXPIRY_TOO_SOON" || code === "EXPIRY_TOO_FAR");
  return isLocalFailure ? "FAILURE_REASON_ERROR" : undefined;
}

function buildChannelUpdate(
  ledger: Ledger,
  { chanId, pubKey: to }: PaymentHop,
): AttemptFailure["update"] {
  const channel = ledger.channelOf(chanId);
  const from = channel?.peerOf(to) ?? "";
  const policy = channel?.policies.get(from);
  if (policy === undefined) return undefined;
  return {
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
}
