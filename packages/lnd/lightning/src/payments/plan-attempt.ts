import type * as lnd from "@leaderlab/proto/lnd";
import { childPreimage, combineShares, sha256Hex } from "../htlc/amp.ts";
import { padCltvDelta } from "../htlc/check-limits.ts";
import {
  type FailureReason,
  getLastHop,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
  routeFeeMsat,
  withPayload,
} from "../htlc/payment-record.ts";
import type { MissionControl } from "../routing/mission-control.ts";
import type { Pathfinder, RouteQuery } from "../routing/pathfinder.ts";
import { liveAttempts, maxAttempts, remainingMsat } from "./payment-state.ts";

/** An attempt before it is stored. */
export type PlannedAttempt = Pick<PaymentAttempt, "route" | "hash">;

/** The dependencies of `planAttempt`. */
export interface PlanDeps {
  readonly paths: Pathfinder;
  readonly missionControl: MissionControl;
}

/** The smallest part that lnd splits a payment into. */
const minPartMsat = 10_000_000n;

/**
 * Returns the next attempt, or the failure reason if there is no route. Halves the amount until a
 * route is found. Mirrors: lnd RequestRoute.
 */
export async function planAttempt(
  payment: PaymentRecord,
  deps: PlanDeps,
): Promise<PlannedAttempt | FailureReason> {
  const {
    maxParts = 1,
    maxPartMsat = "0",
    isUnroutable,
    needsKnownFeatures,
  } = payment.limits ?? {};
  if (needsKnownFeatures && !deps.paths.knowsFeatures(payment.destination))
    return "FAILURE_REASON_NO_ROUTE";
  if (isUnroutable || payment.attempts.length >= maxAttempts) return "FAILURE_REASON_NO_ROUTE";
  const query = buildQuery(payment, deps);
  const maySplit = liveAttempts(payment).length + 1 < maxParts;
  const [remaining, partLimitMsat] = [remainingMsat(payment), BigInt(maxPartMsat)];
  for (
    let amountMsat = partLimitMsat > 0n && partLimitMsat < remaining ? partLimitMsat : remaining;
    ;
    amountMsat /= 2n
  ) {
    const found = await deps.paths.find({ ...query, amountMsat });
    if (typeof found !== "string") return addPayload(payment, found.route);
    if (found !== "FAILURE_REASON_NO_ROUTE" || !maySplit || amountMsat / 2n < minPartMsat)
      return found;
  }
}

function buildQuery(
  payment: PaymentRecord,
  { missionControl }: PlanDeps,
): Omit<RouteQuery, "amountMsat"> {
  const feeMsat = liveAttempts(payment).reduce(
    (rest, { route }) => rest - routeFeeMsat(route),
    BigInt(payment.limits?.feeMsat ?? 0),
  );
  return {
    ...payment.limits,
    feeMsat: String(feeMsat),
    to: payment.destination,
    finalCltvDelta: padCltvDelta(payment.finalCltvDelta),
    records: payment.records,
    hints: updateHints(payment),
    probability: missionControl.probability,
  };
}

/** Returns a payment's route hints, with the policies that its failed attempts have reported. */
function updateHints({ limits, attempts }: PaymentRecord): readonly lnd.RouteHint[] {
  const updates = new Map(
    attempts.flatMap(({ failure }) =>
      failure?.update ? [[failure.update.chan_id, failure.update]] : [],
    ),
  );
  return (limits?.hints ?? []).map(({ hop_hints }) => ({
    hop_hints: hop_hints.map((hop) => {
      const update = updates.get(hop.chan_id);
      return {
        ...hop,
        fee_base_msat: update?.base_fee ?? hop.fee_base_msat,
        fee_proportional_millionths: update?.fee_rate ?? hop.fee_proportional_millionths,
        cltv_expiry_delta: update?.time_lock_delta ?? hop.cltv_expiry_delta,
      };
    }),
  }));
}

function addPayload(payment: PaymentRecord, found: PaymentRoute): PlannedAttempt {
  const { hash, paymentAddr, valueMsat: totalMsat, ampRoot } = payment;
  const { encryptedData, forwardMsat } = getLastHop(found);
  if (encryptedData !== undefined) return { hash, route: withPayload(found, { totalMsat }) };
  const route = paymentAddr === "" ? found : withPayload(found, { paymentAddr, totalMsat });
  if (ampRoot === undefined) return { hash, route };
  // Shares are derived from the stored record alone, so that the next leader can complete the set.
  const childIndex = payment.attempts.length;
  const sentShares = liveAttempts(payment).flatMap(
    (attempt) => getLastHop(attempt.route).amp?.share ?? [],
  );
  const share =
    BigInt(forwardMsat) === remainingMsat(payment)
      ? combineShares([ampRoot, ...sentShares])
      : sha256Hex(ampRoot + childIndex.toString(16).padStart(8, "0"));
  const amp = { setId: hash, share, childIndex };
  return { hash: sha256Hex(childPreimage(ampRoot, amp)), route: withPayload(route, { amp }) };
}
