import { mapInTurns } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type { PaymentRecord } from "../../htlc/payment-record.ts";
import { describePayment, withoutHops } from "../../payments/describe-payment.ts";
import { rewordError } from "../../payments/payment-store.ts";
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
      const { payments, routeViewer } = getServices();
      const { rules } = payments;
      if (!request.reversed) rules.checkOffset(BigInt(request.index_offset));
      const found: PaymentRecord[] = [];
      for await (const payment of payments.list(readListCursor(request, rules))) {
        const exactUnix = payment.createdUnixMs / 1000;
        const createdUnix = rules.includesEndSecond ? Math.floor(exactUnix) : exactUnix;
        if (!request.include_incomplete && payment.status !== "SUCCEEDED") continue;
        if (createdUnix < start || (end !== 0 && createdUnix > end)) continue;
        found.push(payment);
        if (found.length >= max) break;
      }
      if (request.reversed) found.reverse();
      const describe = (payment: PaymentRecord) => {
        const message = describePayment(payment, routeViewer);
        return request.omit_hops && rules.omitsHops ? withoutHops(message) : message;
      };
      return {
        payments: await mapInTurns(found, describe),
        first_index_offset: found.at(0)?.index ?? 0,
        last_index_offset: found.at(-1)?.index ?? 0,
        total_num_payments: request.count_total_payments ? await countPayments(payments) : 0,
      };
    },
    QueryRoutes: (request) => queryRoutes(getServices(), request),
    async DeletePayment({ payment_hash, failed_htlcs_only }) {
      if (payment_hash.length !== 32) throw new LndError("hashLength", payment_hash.length);
      const { payments } = getServices();
      const hash = payment_hash.toString("hex");
      if (!(await payments.delete(hash, failed_htlcs_only)))
        throw rewordError(new LndError("nonBucketElement"), hash, payments.rules);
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
