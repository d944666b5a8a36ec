import { childPreimage, combineShares, sha256Hex } from "../htlc/amp.ts";
import { blockPadding } from "../htlc/check-limits.ts";
import {
  type FailureReason,
  getLastHop,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
  routeFeeMsat,
  withPayload,
} from "../htlc/payment-record.ts";
import { type MissionControl, pairResults } from "../routing/mission-control.ts";
import type { Pathfinder, RouteQuery } from "../routing/pathfinder.ts";
import { liveAttempts, maxAttempts, remainingMsat } from "./payment-state.ts";

/** An attempt before it is stored. */
export type PlannedAttempt = Pick<PaymentAttempt, "route" | "hash">;

/** The dependencies of `planAttempt`. */
export interface PlanDeps {
  readonly identity: string;
  readonly paths: Pathfinder;
  readonly missionControl: MissionControl;
}

/** The smallest part that lnd splits a payment into. */
const minPartMsat = 10_000_000n;
/**
 * The lowest probability for a node pair that failed only in other payments. It is above 0, so that
 * a test can retry the route immediately.
 */
const minProbability = 0.01;

/**
 * Returns the next attempt, or the failure reason if there is no route. Halves the amount until a
 * route is found. Mirrors: lnd RequestRoute.
 */
export async function planAttempt(
  payment: PaymentRecord,
  deps: PlanDeps,
): Promise<PlannedAttempt | FailureReason> {
  const { maxParts = 1, maxPartMsat = "0", isUnroutable } = payment.limits ?? {};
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
  { identity, missionControl }: PlanDeps,
): Omit<RouteQuery, "amountMsat"> {
  const feeMsat = liveAttempts(payment).reduce(
    (rest, { route }) => rest - routeFeeMsat(route),
    BigInt(payment.limits?.feeMsat ?? 0),
  );
  const failures = payment.attempts
    .flatMap((attempt) => pairResults(attempt, identity))
    .filter(({ isSuccess }) => !isSuccess);
  return {
    ...payment.limits,
    feeMsat: String(feeMsat),
    to: payment.destination,
    finalCltvDelta: payment.finalCltvDelta + blockPadding,
    records: payment.records,
    probability(edge, amountMsat) {
      const hasFailed = failures.some(
        (failure) =>
          failure.from === edge.from && failure.to === edge.to && failure.amountMsat <= amountMsat,
      );
      return hasFailed ? 0 : Math.max(minProbability, missionControl.probability(edge, amountMsat));
    },
  };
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
