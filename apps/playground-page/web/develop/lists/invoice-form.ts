import type { Invoice, InvoiceOutcome } from "@leaderlab/cluster";
import { parseSatoshis } from "../../../src/develop/parse-satoshis.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { type Choice, drawResult, formRow, selectField, textField } from "../controls.ts";
import { CardAction, type LabModel, request } from "../lab-model.ts";
import type { DialogContent } from "./lab-dialog.ts";

const outcomes: readonly Choice<InvoiceOutcome>[] = [
  ["settle", "settles"],
  ["hold", "is held"],
  ["fail", "fails"],
];

/** The longest description that fits into a BOLT 11 invoice. */
const maxMemoBytes = 639;

/** The form in which the user creates an invoice for the app to pay. */
export class InvoiceForm implements DialogContent {
  readonly title = "Create an invoice";
  readonly hint = "For your app to pay. The outcome is what happens to its payment.";
  readonly #model: LabModel;
  readonly #action: CardAction;
  readonly #drawInvoice: (paymentHash: string) => PageChild;
  readonly #form = { payee: "", amount: "5,000", memo: "", outcome: "settle" as InvoiceOutcome };
  #createdHash: string | undefined;

  constructor(model: LabModel, drawInvoice: (paymentHash: string) => PageChild) {
    this.#model = model;
    this.#action = new CardAction(model);
    this.#drawInvoice = drawInvoice;
  }

  /** Forgets the last invoice, which stays in the list, and keeps the fields. */
  reset(): void {
    this.#createdHash = undefined;
    this.#action.clear();
  }

  draw(): readonly PageChild[] {
    const form = this.#form;
    const { appNode, peers, parties } = this.#model;
    const names = peers.length > 0 ? parties.filter((name) => name !== appNode) : [];
    const payees = names.map((name) => [name, name] as const);
    // The user may choose a payee and submit before the next redraw.
    const getPayee = () => (names.includes(form.payee) ? form.payee : names[0]);
    const payee = getPayee();
    const create = async () => {
      this.#createdHash = undefined;
      const { memo, outcome } = form;
      if (new TextEncoder().encode(memo).length > maxMemoBytes) {
        throw new RangeError(
          `An invoice has room for a memo of ${maxMemoBytes} bytes. Shorten it.`,
        );
      }
      const body = { payee: getPayee(), satoshis: parseSatoshis(form.amount), memo, outcome };
      this.#createdHash = (await request<Invoice>("invoices", body)).paymentHash;
      return "";
    };
    const noPayee = ["", peers[0]?.name ?? "a new peer"] as const;
    return [
      formRow(
        () => this.#action.run(create),
        selectField("Payee", payee ? payees : [noPayee], payee ?? "", (name) =>
          Object.assign(form, { payee: name }),
        ),
        textField("Amount, sat", form.amount, (amount) => Object.assign(form, { amount }), {
          inputmode: "numeric",
          placeholder: "any",
        }),
        textField("Memo", form.memo, (memo) => Object.assign(form, { memo })),
        selectField("Outcome", outcomes, form.outcome, (outcome) =>
          Object.assign(form, { outcome }),
        ),
        make("button", { type: "submit", class: "main" }, "Create"),
      ),
      drawResult(this.#action),
      make("div", {}, this.#createdHash && this.#drawInvoice(this.#createdHash)),
    ];
  }
}
