import type { Invoice } from "@leaderlab/lnd-sim";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { describeTerms } from "../../src/develop/format.ts";
import {
  type PaymentPlan,
  planIncomingPayment,
  planOutgoingPayment,
} from "../../src/develop/plan-payment.ts";
import { ApiError, request } from "../runs/lab-api.ts";
import { Button } from "../ui/button.tsx";
import { ActionResult, useLabAction } from "./lab-action.tsx";
import { type PaymentFix, suggestFix } from "./lists/suggest-fix.ts";
import { useLab } from "./use-lab.ts";
import { usePayInvoice } from "./use-pay-invoice.ts";

type Direction = "incoming" | "outgoing";

/** The buttons that make a payment to or from the app's node in one click, and their result. */
export function TestPayments() {
  const { plans, result, fix, start, retry } = useTestPayments();
  const { isOffline } = useLab();
  const { incoming, outgoing } = plans;
  /** Gets the focus back from the retry button, which removes itself. */
  const pressed = useRef<HTMLElement>(null);
  const renderButton = (direction: Direction, caption: string, detail: string) => (
    <Button
      class="main"
      aria-disabled={result.isBusy}
      disabled={isOffline}
      data-deed={detail}
      onClick={(event) => {
        pressed.current = event.currentTarget;
        start(direction);
      }}
    >
      {caption} <small>{detail}</small>
    </Button>
  );
  const amount = (plan: PaymentPlan) => describeTerms({ ...plan, memo: "" });
  const terms = incoming.invoice ? describeTerms(incoming) : `${amount(incoming)} from a peer`;
  const payee = outgoing.to ?? "a new peer";
  return (
    <>
      <div class="test-payments">
        {renderButton("incoming", "Receive a payment", terms)}
        {renderButton("outgoing", "Send a payment", `${amount(outgoing)} to ${payee}`)}
      </div>
      <div class="payment-result" data-part="payment-result">
        {!isOffline && (
          <ActionResult action={result}>
            {fix && (
              <Button
                onClick={() => {
                  pressed.current?.focus();
                  retry(fix);
                }}
              >
                {fix.caption} and retry
              </Button>
            )}
          </ActionResult>
        )}
      </div>
    </>
  );
}

/** Says that nothing was paid, also after a failover has removed the error's cause. */
function markUnpaid(error: ApiError, cause: string): ApiError {
  const message = `nothing was paid: ${error.message}`;
  return Object.assign(error, { message, aftermath: `Nothing was paid, because ${cause}.` });
}

function useTestPayments() {
  const lab = useLab();
  const action = useLabAction();
  const payInvoice = usePayInvoice();
  const [attempt, setAttempt] = useState<PaymentPlan>();
  const [refused, setRefused] = useState<Direction>();
  const [failed, setFailed] = useState<readonly string[]>([]);
  const plans = { incoming: planIncomingPayment(lab, failed), outgoing: planOutgoingPayment(lab) };
  // A refusal is read from the current plan, so that it disappears with its cause.
  const problem = refused && plans[refused].problem;
  useLayoutEffect(() => {
    if (problem === undefined) setRefused(undefined);
  }, [problem]);
  const result = problem ? { ...action, error: new ApiError(problem), message: problem } : action;

  const pay = async (plan: PaymentPlan) => {
    const { from, to, satoshis, memo, needsAmount } = plan;
    const { invoice, payee } =
      plan.invoice === undefined
        ? await request<Invoice>("invoices", { payee: to, satoshis, memo }).catch(
            (error: ApiError) => {
              throw markUnpaid(error, "the invoice could not be created");
            },
          )
        : { invoice: plan.invoice, payee: to };
    setAttempt({ ...plan, invoice, to: to ?? payee ?? undefined });
    const order = { invoice, from, satoshis: needsAmount ? satoshis : undefined };
    try {
      return (await payInvoice(order)).report;
    } catch (error) {
      const ownReason = to === lab.appNode ? "payee_offline" : "payer_offline";
      // The invoice is not at fault, so the next click tries it again.
      if ((error as ApiError).reason === ownReason)
        throw markUnpaid(error as ApiError, `${lab.appNode} was not serving`);
      setFailed((earlier) => [...earlier, invoice]);
      throw error;
    }
  };
  const start = (direction: Direction) => {
    if (action.isBusy) return;
    const plan = plans[direction];
    setRefused(plan.problem === undefined ? undefined : direction);
    if (plan.problem === undefined) void action.run(() => pay(plan));
    else action.clear();
  };
  const retry = ({ path, body, from }: PaymentFix) =>
    attempt &&
    action.run(() => request(path, body).then(() => pay({ ...attempt, from: from || undefined })));
  const fix =
    action.error &&
    attempt &&
    suggestFix(action.error, { ...attempt, from: attempt.from ?? "" }, lab);
  return { plans, result, fix, start, retry };
}
