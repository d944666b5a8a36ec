import type { Invoice, Payment } from "@leaderlab/cluster";
import { describeFee, describeTerms } from "../../../src/develop/format.ts";
import { parseSatoshis } from "../../../src/develop/parse-satoshis.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button, copyButton, drawResult, formRow, selectField, textField } from "../controls.ts";
import { CardAction, type LabModel, request } from "../lab-model.ts";
import type { DialogContent } from "./lab-dialog.ts";

/** Shorter text cannot be an invoice, so it is not decoded while the user types. */
const minInvoiceLength = 100;
/** The largest channel that lnd opens by default, in satoshis. */
const maxCapacity = 16_777_215;
/** Covers a new channel's reserve and commitment fee, in satoshis. */
const channelOverhead = 200_000;

/** The form in which the user pays an invoice as the app's customer. */
export class PayForm implements DialogContent {
  readonly title: string;
  readonly hint = "Pay it as your app’s customer.";
  readonly #model: LabModel;
  readonly #action: CardAction;
  #from = "";
  #text = "";
  #amount = "";
  #decoded: Invoice | undefined;
  /** The amount of the last attempt. */
  #satoshis = 0;
  #preimage: string | null = null;

  constructor(model: LabModel, title = "Paste an invoice") {
    this.title = title;
    this.#model = model;
    this.#action = new CardAction(model);
  }

  /** Empties the form, except for the payer. */
  reset(): void {
    this.#text = "";
    this.#amount = "";
    this.#decoded = undefined;
    this.#action.clear();
  }

  /** Fills in the invoice, and resolves once it has been decoded. */
  async enter(text: string): Promise<void> {
    if (text !== this.#text) this.#decoded = undefined;
    this.#text = text;
    this.#model.invalidate();
    if (text.length < minInvoiceLength) return;
    // Pay reports what is wrong with an invoice that cannot be decoded.
    const decoded = await request<Invoice>("invoices/lookup", { invoice: text }).catch(
      () => undefined,
    );
    if (text === this.#text) this.#decoded = decoded;
    this.#model.invalidate();
  }

  /** Pays the invoice, and resolves with whether that worked. */
  async submit(): Promise<boolean> {
    await this.#action.run(() => this.#pay());
    return this.#action.error === undefined;
  }

  draw(): readonly PageChild[] {
    const decoded = this.#decoded;
    const { parties, peers } = this.#model;
    if (!parties.includes(this.#from)) this.#from = "";
    const payers = parties.map((name) => [name, name] as const);
    const anyPayer = ["", peers.length > 0 ? "any peer" : "a customer"] as const;
    const setAmount = (text: string) => {
      this.#amount = text;
    };
    const setFrom = (name: string) => {
      this.#from = name;
    };
    const payee = decoded?.payee ?? "an unknown node";
    return [
      formRow(
        () => this.submit(),
        textField("Invoice", this.#text, (text) => void this.enter(text), {
          placeholder: "lnbcrt… or lightning:…",
          class: "mono",
        }),
        decoded?.satoshis === null &&
          textField("Amount to pay, sat", this.#amount, setAmount, {
            inputmode: "numeric",
            autofocus: true,
          }),
        selectField("From", [anyPayer, ...payers], this.#from, setFrom),
        make("button", { type: "submit", class: "main" }, "Pay"),
      ),
      make(
        "div",
        { class: "row decoded" },
        decoded && make("p", {}, `${describeTerms(decoded)} to ${payee}: ${decoded.state}`),
        decoded?.state === "open" &&
          button("Expire it", () => this.#action.run(() => this.#expire())),
      ),
      drawResult(this.#action, this.#drawFollowUp()),
    ];
  }

  async #pay(from = this.#from): Promise<string> {
    this.#preimage = null;
    if (this.#text.trim() === "") throw new RangeError("Paste the invoice that you want to pay.");
    const needsAmount = this.#decoded?.satoshis === null;
    const satoshis = needsAmount ? parseSatoshis(this.#amount) : undefined;
    if (needsAmount && !satoshis) {
      throw new RangeError("This invoice has no amount. Enter how much to pay.");
    }
    const body = { invoice: this.#text, from: from || undefined, satoshis };
    const payment = await request<Payment>("invoices/pay", body).finally(async () => {
      await this.enter(this.#text);
      this.#satoshis = satoshis ?? this.#decoded?.satoshis ?? 0;
    });
    this.#preimage = payment.preimage;
    const route = `${payment.from ?? "a customer"} → ${payment.to ?? "the payee"}`;
    if (payment.status === "held")
      return `Sent ${describeTerms(payment)}: ${route}. The payee is holding it.`;
    return `Paid ${describeTerms(payment)}: ${route}, ${describeFee(payment.feeMsat)}.`;
  }

  async #expire(): Promise<string> {
    this.#preimage = null;
    this.#decoded = await request<Invoice>("invoices/expire", { invoice: this.#text });
    return "The invoice has expired.";
  }

  /** Draws the preimage of a payment, or a fix for its failure. */
  #drawFollowUp(): PageChild {
    const { error, isBusy } = this.#action;
    if (isBusy) return undefined;
    if (error === undefined) {
      return (
        this.#preimage !== null && copyButton("Copy preimage", "Copy preimage", this.#preimage)
      );
    }
    if (error.reason === undefined) return undefined;
    const retryAfter = (caption: string, path: string, body: object, from?: string) =>
      button(`${caption} and retry`, () =>
        this.#action.run(() => request(path, body).then(() => this.#pay(from))),
      );
    const { peers, connections } = this.#model;
    const stopped = peers.find(({ name, state }) => state === null && error.message.includes(name));
    if (stopped !== undefined && error.reason !== "insufficient_balance") {
      return retryAfter(`Start ${stopped.name}`, `peers/${stopped.name}/start`, {});
    }
    const to = this.#decoded?.payee;
    const from = this.#from || peers.find(({ name, state }) => name !== to && state !== null)?.name;
    const needed = Math.ceil(this.#satoshis) + channelOverhead;
    const lacksLiquidity = error.reason === "insufficient_balance" || error.reason === "no_route";
    if (!lacksLiquidity || !to || !from || connections?.height === null || needed > maxCapacity)
      return undefined;
    const channel = { from, to, capacity: Math.min(maxCapacity, Math.max(1_000_000, 2 * needed)) };
    return retryAfter(`Open a channel from ${from}`, "channels", channel, from);
  }
}
