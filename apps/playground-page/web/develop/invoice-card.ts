import type { Invoice, InvoiceOutcome } from "@leaderlab/cluster";
import { make } from "../dom/elements.ts";
import {
  button,
  type Choice,
  card,
  copyButton,
  drawResult,
  formRow,
  parseSatoshis,
  selectField,
  textField,
} from "./controls.ts";
import { CardAction, type LabModel, request } from "./lab-model.ts";
import { showQrCode } from "./qr-code.ts";

const outcomes: readonly Choice<InvoiceOutcome>[] = [
  ["settle", "settles"],
  ["hold", "is held"],
  ["fail", "fails"],
];

const stateTexts: Readonly<Record<Invoice["state"], string>> = {
  open: "Waiting for your app to pay it.",
  held: "Your app’s payment is being held.",
  settled: "Paid.",
  canceled: "Canceled: a payment to it fails.",
  expired: "Expired.",
  unknown: "Its payee is offline.",
};

/** The card in which the user creates an invoice for the app to pay. */
export class InvoiceCard {
  readonly #model: LabModel;
  readonly #action: CardAction;
  readonly #form = { payee: "", amount: "5,000", outcome: "settle" as InvoiceOutcome };
  #invoice: Invoice | undefined;
  #isLookingUp = false;

  constructor(model: LabModel) {
    this.#model = model;
    this.#action = new CardAction(model);
  }

  /** Updates the state of the latest invoice until it is final. */
  async refresh(): Promise<void> {
    const shown = this.#invoice;
    if (shown === undefined || this.#isLookingUp) return;
    if (!["open", "held", "unknown"].includes(shown.state)) return;
    this.#isLookingUp = true;
    const current = await request<Invoice>("invoices/lookup", { invoice: shown.invoice }).catch(
      () => shown,
    );
    this.#isLookingUp = false;
    if (this.#invoice === shown) this.#invoice = current;
    this.#model.invalidate();
  }

  draw(): Element {
    const form = this.#form;
    const peers = this.#model.peers.map(({ name }) => [name, name] as const);
    const payees = peers.length > 0 ? peers : [["", "a new peer"] as const];
    const create = () =>
      this.#send("invoices", {
        payee: form.payee || payees[0]?.[0] || undefined,
        satoshis: parseSatoshis(form.amount),
        outcome: form.outcome,
      });
    return card(
      "invoice",
      "Create an invoice",
      "For your app to pay.",
      formRow(
        create,
        selectField("Payee", payees, form.payee, (payee) => Object.assign(form, { payee })),
        textField("Amount, sat", form.amount, (amount) => Object.assign(form, { amount }), {
          inputmode: "numeric",
        }),
        selectField("Outcome", outcomes, form.outcome, (outcome) =>
          Object.assign(form, { outcome }),
        ),
        make("button", { type: "submit" }, "Create"),
      ),
      make("div", {}, this.#invoice && this.#drawInvoice(this.#invoice)),
      make(
        "p",
        { role: "status", class: "quiet" },
        this.#invoice && stateTexts[this.#invoice.state],
      ),
      drawResult(this.#action),
    );
  }

  #drawInvoice({ invoice, state }: Invoice): Element {
    const name = "Invoice QR code";
    return make(
      "div",
      { class: "row" },
      make("code", { class: "value", "data-part": "created-invoice" }, invoice),
      copyButton("Copy", "Copy invoice", invoice),
      button("QR", () => showQrCode(`lightning:${invoice}`.toUpperCase(), name), {
        "aria-label": name,
      }),
      state === "held" && button("Settle", () => this.#send("invoices/settle", { invoice })),
      state === "held" && button("Cancel", () => this.#send("invoices/cancel", { invoice })),
    );
  }

  #send(path: string, body: object): Promise<void> {
    return this.#action.run(async () => {
      this.#invoice = await request<Invoice>(path, body);
      return "";
    });
  }
}
