import type { Payment } from "@leaderlab/lnd-sim";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isServing } from "../../src/develop/connection.ts";
import { withDisplayNames } from "../../src/develop/display-names.ts";
import {
  findInvoice,
  followHeldPayment,
  followInterruptedPayment,
} from "../../src/develop/follow-payment.ts";
import { describePayment } from "../../src/develop/format.ts";
import { type ApiError, request } from "../runs/lab-api.ts";
import type { Report } from "./lab-action.tsx";
import { type Lab, useLab } from "./use-lab.ts";

/** A payment to make. Without `from`, the lab chooses the payer. */
interface PaymentOrder {
  readonly invoice: string;
  readonly from?: string | undefined;
  readonly satoshis?: number | undefined;
}

interface PaymentOutcome {
  /** Missing if the payment was interrupted, which is no failure: it may have gone through, or may yet. */
  readonly payment?: Payment;
  readonly report: Report;
}

export type PayInvoice = (order: PaymentOrder) => Promise<PaymentOutcome>;

const findLeader = ({ view }: Lab) => view.nodes[0]?.instances.find(isServing)?.name;

/** Returns the command that pays an invoice. A component makes one payment at a time. */
export function usePayInvoice(): PayInvoice {
  const lab = useLab();
  const onReading = useRef<(latest: Lab) => void>(null);
  useLayoutEffect(() => onReading.current?.(lab), [lab]);
  return async (order) => {
    const interrupted: PaymentOutcome = {
      report: (latest) => followInterruptedPayment(latest, order.invoice),
    };
    // A frozen leader never replies, but its successor may finish the payment.
    const finishedElsewhere = new Promise<PaymentOutcome>((resolve) => {
      onReading.current = (latest) => {
        const isSettled = findInvoice(latest, order.invoice)?.state === "settled";
        if (isSettled && findLeader(latest) !== findLeader(lab)) resolve(interrupted);
      };
    });
    try {
      return await Promise.race([requestPayment(order, lab), finishedElsewhere]);
    } catch (error) {
      if (!(error as ApiError).isInterrupted) throw error;
      return interrupted;
    } finally {
      onReading.current = null;
    }
  };
}

async function requestPayment(order: PaymentOrder, { connections }: Lab): Promise<PaymentOutcome> {
  const payment = withDisplayNames(await request<Payment>("invoices/pay", order), connections);
  if (payment.status === "settled") return { payment, report: describePayment(payment) };
  return { payment, report: (lab) => followHeldPayment(lab, payment) };
}
