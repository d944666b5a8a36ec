import { mapInTurns } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type { PaymentRecord } from "../../htlc/payment-record.ts";
import { describePayment } from "../../payments/describe-payment.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";
import { checkDateRange, defaultListLength, readListCursor } from "./invoice-handlers.ts";
import { queryRoutes } from "./query-routes.ts";

/**
 * Returns the handlers that query routes and list or delete payments. The Router service sends
 * payments.
 */
export function paymentHandlers({ getServices }: HandlerDeps): LightningHandlers {
  return {
    async ListPayments(request) {
      checkDateRange(request);
      const max = Number(request.max_payments) || defaultListLength;
      const [start, end] = [Number(request.creation_date_start), Number(request.creation_date_end)];
      const found: PaymentRecord[] = [];
      for await (const payment of getServices().payments.list(readListCursor(request))) {
        const createdUnix = Math.floor(payment.createdUnixMs / 1000);
        if (!request.include_incomplete && payment.status !== "SUCCEEDED") continue;
        if (createdUnix < start || (end !== 0 && createdUnix > end)) continue;
        found.push(payment);
        if (found.length >= max) break;
      }
      if (request.reversed) found.reverse();
      return {
        payments: await mapInTurns(found, (payment) =>
          describePayment(payment, getServices().getHopCapacity),
        ),
        first_index_offset: found.at(0)?.index ?? 0,
        last_index_offset: found.at(-1)?.index ?? 0,
        total_num_payments: request.count_total_payments
          ? await countPayments(getServices().payments)
          : 0,
      };
    },
    QueryRoutes: (request) => queryRoutes(getServices(), request),
    async DeletePayment({ payment_hash, failed_htlcs_only }) {
      if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
      const existed = await getServices().payments.delete(
        payment_hash.toString("hex"),
        failed_htlcs_only,
      );
      if (!existed) throw new LndError("nonBucketElement");
      return { status: "payment deleted" };
    },
    async DeleteAllPayments(request) {
      const { all_payments, failed_payments_only, failed_htlcs_only } = request;
      const isPartial = failed_payments_only || failed_htlcs_only;
      if (!all_payments && !isPartial) throw new LndError("deleteNothing");
      if (all_payments && isPartial) throw new LndError("deleteAllAndSome");
      let deleted = 0;
      for await (const payment of getServices().payments.list({ offset: 0, isReversed: false })) {
        if (payment.status === "IN_FLIGHT") continue;
        if (failed_payments_only && payment.status !== "FAILED") continue;
        const existed = await getServices().payments.delete(payment.hash, failed_htlcs_only);
        if (existed && !failed_htlcs_only) deleted += 1;
      }
      return { status: `${deleted} payments deleted, failed_htlcs_only=${failed_htlcs_only}` };
    },
  };
}

async function countPayments(payments: {
  list(from: { offset: number; isReversed: boolean }): AsyncIterable<PaymentRecord>;
}): Promise<number> {
  let total = 0;
  for await (const _payment of payments.list({ offset: 0, isReversed: false })) total += 1;
  return total;
}
