import type { Invoice, InvoiceOutcome } from "@leaderlab/lnd-sim";
import { useState } from "preact/hooks";
import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { parseSatoshis } from "../../../src/develop/parse-satoshis.ts";
import { request } from "../../runs/lab-api.ts";
import { Button } from "../../ui/button.tsx";
import { type Choice, Form, SelectField, TextField } from "../../ui/fields.tsx";
import { useFields } from "../../ui/use-fields.ts";
import { ActionResult, useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { LabDialog } from "./lab-dialog.tsx";
import type { RowHandlers } from "./row-buttons.tsx";
import { RowDetails } from "./row-details.tsx";

const outcomes: readonly Choice<InvoiceOutcome>[] = [
  ["settle", "settles"],
  ["hold", "is held"],
  ["fail", "fails"],
];

/** The longest description that fits into a BOLT 11 invoice. */
const maxMemoBytes = 639;
const defaults = { payee: "", amount: "5,000", memo: "", outcome: "settle" as InvoiceOutcome };

/** The button and the form that create an invoice for the app to pay. The form keeps its fields. */
export function CreateInvoice(props: { invoices: readonly ActivityRow[]; handlers: RowHandlers }) {
  const { appNode, peers, parties, isOffline } = useLab();
  const [isOpen, setOpen] = useState(false);
  const [draft, bind] = useFields(defaults);
  const [createdHash, setCreatedHash] = useState<string>();
  const action = useLabAction();
  const names = peers.length > 0 ? parties.filter((name) => name !== appNode) : [];
  const payee = names.includes(draft.payee) ? draft.payee : names[0];
  const payees = payee ? names : [["", peers[0]?.name ?? "a new peer"] as const];
  const created = props.invoices.find(({ paymentHash }) => paymentHash === createdHash);
  const open = () => {
    setCreatedHash(undefined);
    action.clear();
    setOpen(true);
  };
  const create = async () => {
    setCreatedHash(undefined);
    const { memo, outcome } = draft;
    if (new TextEncoder().encode(memo).length > maxMemoBytes)
      throw new RangeError(`An invoice has room for a memo of ${maxMemoBytes} bytes. Shorten it.`);
    const body = { payee, satoshis: parseSatoshis(draft.amount), memo, outcome };
    setCreatedHash((await request<Invoice>("invoices", body)).paymentHash);
    return "";
  };
  return (
    <>
      <Button aria-haspopup="dialog" disabled={isOffline} onClick={open}>
        Create an invoice
      </Button>
      {isOpen && (
        <LabDialog
          title="Create an invoice"
          hint="For your app to pay. The outcome is what happens to its payment."
          onClose={() => setOpen(false)}
        >
          <Form class="row" onSubmit={() => action.run(create)}>
            <SelectField label="Payee" choices={payees} {...bind("payee")} value={payee ?? ""} />
            <TextField
              label="Amount, sat"
              inputmode="numeric"
              placeholder="any"
              {...bind("amount")}
            />
            <TextField label="Memo" {...bind("memo")} />
            <SelectField label="Outcome" choices={outcomes} {...bind("outcome")} />
            <button type="submit" class="main">
              Create
            </button>
          </Form>
          <ActionResult action={action} />
          {created && <RowDetails row={created} handlers={props.handlers} />}
        </LabDialog>
      )}
    </>
  );
}
