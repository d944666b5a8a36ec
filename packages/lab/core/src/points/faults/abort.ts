import { RpcError } from "@leaderlab/rpc";
import { sendsPayment } from "../point-names.ts";
import { reportsOutcome } from "../traced-call.ts";
import { type FaultKind, onlyAt } from "./fault-kind.ts";

/**
 * Ends the app's payment calls with an error, as a proxy does whose timeout has passed. The payment
 * goes on, and so does every other call. gRPC clients report a proxy's status 504 as UNAVAILABLE.
 */
export const abort: FaultKind<"abort"> = {
  name: "abort",
  outlastsTracking: true,
  restriction: onlyAt("in-flight"),
  async run({ injection, calls }) {
    const payments = calls.filter(({ trace }) => sendsPayment(trace.method));
    for (const call of payments)
      call.abort(new RpcError("UNAVAILABLE", "upstream request timeout"));
    if (payments.length > 0) return;
    injection.isConfirmed = false;
    injection.caveat = "Your app had no payment call open";
  },
  describe: () =>
    "The payment call ended with an error, as after a proxy's timeout. The payment and all other calls went on.",
  usualFix: {
    text: "An error of the payment call is not a failed payment. Keep the funds reserved, and call TrackPaymentV2 until the payment is final.",
    isSupported: ({ later }) => !later.some(reportsOutcome),
  },
};
