import { useState } from "preact/hooks";
import { describeTerms } from "../../../src/develop/format.ts";
import { type ApiError, request } from "../../runs/lab-api.ts";
import { Button } from "../../ui/button.tsx";
import { CopyButton } from "../../ui/copy-button.tsx";
import { Form, SelectField, TextField } from "../../ui/fields.tsx";
import { focusOnMount } from "../../ui/focus-on-mount.ts";
import { ActionResult, type Report, useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { LabDialog } from "./lab-dialog.tsx";
import { type PaymentFix, suggestFix } from "./suggest-fix.ts";
import { usePayment } from "./use-payment.ts";

/** An invoice to pay, which is empty if the user is yet to paste it, and why a first attempt failed. */
export interface PayRequest {
  readonly invoice: string;
  readonly error?: ApiError;
}

interface PayDialogProps extends PayRequest {
  /** The payer that the user last chose, or an empty string for any. */
  readonly payer: string;
  readonly onPayer: (name: string) => void;
  readonly onClose: () => void;
}

/** The form in which the user pays an invoice as the app's customer. */
export function PayDialog({ invoice, error, payer, onPayer, onClose }: PayDialogProps) {
  const lab = useLab();
  const action = useLabAction(error);
  const { bind, decoded, needsAmount, satoshis, preimage, pay, expire } = usePayment(invoice);
  const typed = bind("invoice").value;
  const [subject, setSubject] = useState(invoice);
  /** A result is shown only under the invoice that it is about. */
  const run = (command: () => Promise<Report>) => {
    if (!action.isBusy) setSubject(typed);
    void action.run(command);
  };
  const from = lab.parties.includes(payer) ? payer : "";
  const payers = [["", lab.peers.length > 0 ? "any node" : "a customer"] as const, ...lab.parties];
  const fix = action.error && suggestFix(action.error, { from, to: decoded?.payee, satoshis }, lab);
  const retry = ({ path, body, from }: PaymentFix) =>
    run(() => request(path, body).then(() => pay(from)));
  return (
    <LabDialog
      title={invoice === "" ? "Paste an invoice" : "Pay an invoice"}
      hint="Have a node pay it, as a customer would."
      onClose={onClose}
    >
      <Form class="row" onSubmit={() => run(() => pay(from))}>
        <TextField
          label="Invoice"
          class="mono"
          placeholder="lnbcrt… or lightning:…"
          {...bind("invoice")}
        />
        {needsAmount && (
          <TextField
            ref={focusOnMount}
            label="Amount to pay, sat"
            inputmode="numeric"
            {...bind("amount")}
          />
        )}
        <SelectField label="From" choices={payers} value={from} onChange={onPayer} />
        <button type="submit" class="main">
          Pay
        </button>
      </Form>
      {decoded && (
        <div class="row decoded">
          <p>
            {describeTerms(decoded)} to {decoded.payee ?? "an unknown node"}: {decoded.state}
          </p>
          {decoded.state === "open" && <Button onClick={() => run(expire)}>Expire it</Button>}
        </div>
      )}
      <ActionResult action={subject === typed ? action : { ...action, message: "" }}>
        {!action.error && !action.isBusy && preimage && (
          <CopyButton text={preimage}>Copy preimage</CopyButton>
        )}
        {fix && <Button onClick={() => retry(fix)}>{fix.caption} and retry</Button>}
      </ActionResult>
    </LabDialog>
  );
}
