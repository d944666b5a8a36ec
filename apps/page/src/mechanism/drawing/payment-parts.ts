import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { applyPaymentEvent, isAlreadyPaid, type PaymentView } from "../../view/money-view.ts";
import { type DrawingInput, isNodeDown, type Part, type ServiceBox } from "./drawing-input.ts";

/** Returns the payments so far. Their invoices are lettered, and a retry of one keeps its letter. */
function listPayments({ events }: DrawingInput) {
  const payments: PaymentView[] = [];
  for (const event of events) applyPaymentEvent(payments, event);
  const hashes = [...new Set(payments.map(({ payment }) => payment))];
  return payments.map((view) => ({
    ...view,
    invoice: `invoice ${String.fromCharCode(65 + hashes.indexOf(view.payment))}`,
  }));
}

/** Describes the app that asks the nodes to pay. */
export function viewApp(input: DrawingInput): ServiceBox {
  const hasRetried = listPayments(input).length > 1;
  return {
    shows: "app",
    title: "Your app",
    states: [hasRetried ? "retried" : "unsure"],
    text: hasRetried ? "tried again" : "did it work?",
  };
}

/** Describes the app's request to a node. A node that has gone down is taken not to have answered. */
export function viewPayment(name: string, input: DrawingInput): Part | undefined {
  const payments = listPayments(input);
  const payment = payments.findLast(({ from }) => from === name);
  if (payment === undefined) return undefined;
  const describe = (result: string, ...states: string[]) => ({
    shows: `${name}.request`,
    states: [...states, "payment"],
    text: `${payment.invoice}: ${result}`,
    isProblem: states.includes("failed"),
  });
  if (isNodeDown(name, input)) return describe("no answer", "failed", "broken");
  if (payment.toMs === undefined || input.isGuessing) return describe("sent", "sent");
  if (payment.isSettled) return describe("paid", "succeeded");
  return isAlreadyPaid(payment, payments)
    ? describe("already paid", "sent")
    : describe("refused", "failed");
}

/** Describes the record of payments that the nodes share, and what the payee has received. */
export function viewRecordAndPayee(input: DrawingInput): readonly ServiceBox[] {
  const payments = listPayments(input);
  const settled = payments.filter(({ isSettled }) => isSettled && !input.isGuessing);
  const states = input.isGuessing ? [] : [["unpaid", "paid"][settled.length] ?? "paidAgain"];
  const entries = settled.map(
    ({ invoice, satoshis }) => `${invoice}: ${formatSatoshis(satoshis)} sat paid`,
  );
  const record = {
    shows: "database",
    title: "Database",
    states,
    text: "one record of payments",
    entries,
  };
  const payee = payments[0]?.to;
  if (payee === undefined) return [record];
  const total = settled.reduce((sum, { satoshis }) => sum + satoshis, 0);
  const text = `got ${input.isGuessing ? "?" : formatSatoshis(total)} sat`;
  return [record, { shows: payee, title: payee, states, text, isProblem: settled.length > 1 }];
}
