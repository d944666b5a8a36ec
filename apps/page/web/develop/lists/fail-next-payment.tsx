import { useState } from "preact/hooks";
import { request } from "../../runs/lab-api.ts";
import { Button } from "../../ui/button.tsx";
import { type Choice, Form, SelectField } from "../../ui/fields.tsx";
import { ActionResult, useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { LabDialog } from "./lab-dialog.tsx";

const reasons: readonly Choice<string>[] = [
  ["no_route", "finds no route"],
  ["insufficient_balance", "has an insufficient balance"],
  ["timeout", "times out"],
  ["incorrect_payment_details", "is rejected by its payee"],
  ["error", "fails with an unexpected error"],
  ["stuck", "gets stuck until you settle or cancel it"],
];

/** The button and the form that make the lab's next payment fail. */
export function FailNextPayment() {
  const { network, isOffline } = useLab();
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState("no_route");
  const action = useLabAction();
  const submit = (...args: Parameters<typeof request>) =>
    action.run(async () => {
      await request(...args);
      setOpen(false);
      return "";
    });
  const next = network.nextFailure;
  const armed = next === "IN_FLIGHT" ? "Next payment gets stuck" : "Next payment will fail";
  return (
    <>
      <Button
        class={next ? "fail-next armed" : "fail-next"}
        aria-haspopup="dialog"
        disabled={isOffline}
        onClick={() => setOpen(true)}
      >
        {next ? armed : "Fail the next payment"}
      </Button>
      {isOpen && (
        <LabDialog
          title="Fail the next payment"
          hint="Test your app’s error handling. It applies once, to whichever node pays next."
          onClose={() => setOpen(false)}
        >
          <Form class="row" onSubmit={() => submit("payments/fail-next", { reason })}>
            <SelectField
              label="The next payment"
              choices={reasons}
              value={reason}
              onChange={setReason}
            />
            <button type="submit" class="main">
              Make it fail
            </button>
            {next && (
              <Button onClick={() => submit("faults/next-payment", undefined, "DELETE")}>
                Let it succeed
              </Button>
            )}
          </Form>
          <ActionResult action={action} />
        </LabDialog>
      )}
    </>
  );
}
