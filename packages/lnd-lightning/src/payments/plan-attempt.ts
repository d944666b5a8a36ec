import { childPreimage, combineShares, hashOfHex } from "../htlc/amp.ts";
import { blockPadding } from "../htlc/check-limits.ts";
import {
  type FailureReason,
  lastHopOf,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
  routeFeeMsat,
  withPayload,
} from "../htlc/payment-record.ts";
import { type MissionControl, pairResults } from "../routing/mission-control.ts";
import type { PathOrder, Paths } from "../routing/paths.ts";
import { liveAttempts, maxAttempts, remainingMsat } from "./payment-state.ts";

/** An attempt before it is stored. */
export type PlannedAttempt = Pick<PaymentAttempt, "route" | "hash">;

/** What planning needs. */
export interface PlanParts {
  readonly identity: string;
  readonly paths: Paths;
  readonly missionControl: MissionControl;
}

/** lnd does not split into smaller parts. */
const leastPartMsat = 10_000_000n;
/** A pair that failed in another payment stays the last resort, so that a test can try again at once. */
const lastResort = 0.01;

/** The next attempt, or why there is none. Halves the amount until a route is found. Mirrors: lnd RequestRoute. */
export async function planAttempt(
  payment: PaymentRecord,
  parts: PlanParts,
): Promise<PlannedAttempt | FailureReason> {
  const { maxParts = 1, maxPartMsat = "0", isUnroutable } = payment.limits ?? {};
  if (isUnroutable || payment.attempts.length >= maxAttempts) return "FAILURE_REASON_NO_ROUTE";
  const order = orderOf(payment, parts);
  const maySplit = liveAttempts(payment).length + 1 < maxParts;
  const [remaining, largest] = [remainingMsat(payment), BigInt(maxPartMsat)];
  for (
    let amountMsat = largest > 0n && largest < remaining ? largest : remaining;
    ;
    amountMsat /= 2n
  ) {
    const found = await parts.paths.find({ ...order, amountMsat });
    if (typeof found !== "string") return addPayload(payment, found.route);
    if (found !== "FAILURE_REASON_NO_ROUTE" || !maySplit || amountMsat / 2n < leastPartMsat)
      return found;
  }
}

function orderOf(
  payment: PaymentRecord,
  { identity, missionControl }: PlanParts,
): Omit<PathOrder, "amountMsat"> {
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
        (one) => one.from === edge.from && one.to === edge.to && one.amountMsat <= amountMsat,
      );
      return hasFailed ? 0 : Math.max(lastResort, missionControl.probability(edge, amountMsat));
    },
  };
}

function addPayload(payment: PaymentRecord, found: PaymentRoute): PlannedAttempt {
  const { hash, paymentAddr, valueMsat: totalMsat, ampRoot } = payment;
  const { encryptedData, forwardMsat } = lastHopOf(found);
  if (encryptedData !== undefined) return { hash, route: withPayload(found, { totalMsat }) };
  const route = paymentAddr === "" ? found : withPayload(found, { paymentAddr, totalMsat });
  if (ampRoot === undefined) return { hash, route };
  // Shares follow from the record alone, so that the next leader can complete the set.
  const childIndex = payment.attempts.length;
  const sent = liveAttempts(payment).flatMap((one) => lastHopOf(one.route).amp?.share ?? []);
  const share =
    BigInt(forwardMsat) === remainingMsat(payment)
      ? combineShares([ampRoot, ...sent])
      : hashOfHex(ampRoot + childIndex.toString(16).padStart(8, "0"));
  const amp = { setId: hash, share, childIndex };
  return { hash: hashOfHex(childPreimage(ampRoot, amp)), route: withPayload(route, { amp }) };
}
