import {
  type ActivityRow,
  type ActivityTabs,
  listActivityRows,
} from "../../src/develop/activity-rows.ts";
import { hasFailed } from "../../src/develop/describe-call.ts";
import { describeTerms } from "../../src/develop/format.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { button } from "./controls.ts";
import type { LabModel } from "./lab-model.ts";
import { drawActivityTable } from "./lists/activity-table.ts";
import { CallsTable } from "./lists/calls-table.ts";
import { FailureForm } from "./lists/failure-form.ts";
import { InvoiceForm } from "./lists/invoice-form.ts";
import { LabDialog } from "./lists/lab-dialog.ts";
import { PayForm } from "./lists/pay-form.ts";
import { RowActions } from "./lists/row-actions.ts";
import { drawRowDetails } from "./lists/row-details.ts";
import { drawTabList, getTabId } from "./lists/tab-list.ts";

type TabName = keyof ActivityTabs | "calls";

/** The lab lists this many invoices, payments and calls, so a list of this length may be cut short. */
const fullLength = 100;

const emptyTexts: Readonly<Record<keyof ActivityTabs, string>> = {
  latest: "Your app’s invoices and payments will appear here.",
  invoices: "No invoices yet. When your app adds one, you can pay it here.",
  payments: "No payments yet. Create an invoice for your app to pay.",
};

/** The lists of the app's invoices, payments and calls, with the forms that act on them. */
export class ActivityLists {
  readonly #model: LabModel;
  readonly #dialog = new LabDialog();
  readonly #calls: CallsTable;
  readonly #pay: PayForm;
  readonly #invoice: InvoiceForm;
  readonly #failure: FailureForm;
  readonly #actions: RowActions;
  #tab: TabName = "latest";
  #rows: ActivityTabs = { latest: [], invoices: [], payments: [] };

  constructor(model: LabModel, openChannelTo: (name: string) => void) {
    this.#model = model;
    this.#calls = new CallsTable(model);
    this.#pay = new PayForm(model);
    this.#failure = new FailureForm(model, () => this.#dialog.close());
    this.#invoice = new InvoiceForm(model, (hash) => {
      const row = this.#rows.invoices.find(({ paymentHash }) => paymentHash === hash);
      return row && drawRowDetails(row, this.#actions);
    });
    this.#actions = new RowActions(model, {
      pay: (row) => this.#payRow(row),
      show: (row) => this.#show(row),
      openChannelTo: (name) => {
        this.#dialog.close();
        openChannelTo(name);
      },
    });
  }

  draw(): Element {
    const { network, connections, appNode } = this.#model;
    const nowUnixMs = connections?.unixMs ?? 0;
    if (network !== undefined) this.#rows = listActivityRows(network, appNode, nowUnixMs);
    keepFocusInRow();
    const acted = this.#findRow(this.#actions.lastKey);
    return make(
      "section",
      { class: "card lists", "aria-label": "Invoices, payments and calls" },
      make("header", {}, this.#drawTabs(), this.#drawTools()),
      make(
        "div",
        { role: "tabpanel", "aria-labelledby": getTabId(this.#tab), "data-key": this.#tab },
        this.#drawList(nowUnixMs),
      ),
      make("p", { class: "unseen", role: "status" }, acted && `${acted.title}: ${acted.state}`),
      this.#dialog.draw(),
    );
  }

  #drawTabs(): Element {
    const { calls, invalidate } = this.#model;
    const count = (length: number) =>
      make("small", {}, ` ${length >= fullLength ? `${fullLength}+` : length}`);
    const errors = calls.filter(hasFailed).length;
    const tabs = [
      ["latest", "Latest"],
      ["invoices", "Invoices", count(this.#rows.invoices.length)],
      ["payments", "Payments", count(this.#rows.payments.length)],
      [
        "calls",
        "Calls",
        count(calls.length),
        errors > 0 && make("small", { class: "errors" }, ` ${errors} failed`),
      ],
    ] as const;
    return drawTabList<TabName>("Lists", tabs, this.#tab, (tab) => {
      this.#tab = tab;
      invalidate();
    });
  }

  #drawTools(): Element {
    const { network, problem } = this.#model;
    const openReset = (form: PayForm | InvoiceForm) => () => {
      form.reset();
      this.#dialog.open(form);
    };
    const next = network?.nextFailure;
    const armed = next === "IN_FLIGHT" ? "Next payment gets stuck" : "Next payment will fail";
    const common = { "aria-haspopup": "dialog", disabled: problem !== "" };
    return make(
      "div",
      { class: "row tools" },
      button("Paste an invoice", openReset(this.#pay), common),
      button("Create an invoice", openReset(this.#invoice), common),
      button(next ? armed : "Fail the next payment", () => this.#dialog.open(this.#failure), {
        ...common,
        class: next ? "fail-next armed" : "fail-next",
      }),
    );
  }

  #drawList(nowUnixMs: number): PageChild {
    if (this.#tab === "calls") return this.#calls.draw(nowUnixMs);
    const rows = this.#rows[this.#tab];
    if (rows.length === 0) return make("p", { class: "quiet empty" }, emptyTexts[this.#tab]);
    const onShow = (row: ActivityRow) => this.#show(row);
    return drawActivityTable(rows, { nowUnixMs, actions: this.#actions, onShow });
  }

  #findRow(key: string | undefined): ActivityRow | undefined {
    return [...this.#rows.invoices, ...this.#rows.payments].find((row) => row.key === key);
  }

  #show(row: ActivityRow): void {
    const drawDetails = () => {
      const current = this.#findRow(row.key);
      if (current !== undefined) return drawRowDetails(current, this.#actions);
      return make("p", {}, "It is no longer among the latest.");
    };
    const hint = `For ${describeTerms({ ...row, memo: "" })}.`;
    this.#dialog.open({ title: row.title, hint, draw: () => [drawDetails()] });
  }

  /** Pays at once if it can. The form asks for a missing amount, and explains a failure. */
  async #payRow({ invoice, satoshis }: ActivityRow): Promise<void> {
    // Another row may be paid meanwhile, so each payment has its own form.
    const form = new PayForm(this.#model, "Pay an invoice");
    await form.enter(invoice);
    if (satoshis === null || !(await form.submit())) this.#dialog.open(form);
  }
}

/**
 * Keeps the focus in its row across the redraw that is under way. A new row replaces the elements
 * below it, and an action removes its own button.
 */
function keepFocusInRow(): void {
  const focused = document.activeElement;
  const rowKey = focused?.closest("table.activity tr")?.getAttribute("data-key");
  if (!focused || !rowKey) return;
  queueMicrotask(() => {
    if (focused.isConnected) return;
    const row = document.querySelector(`table.activity [data-key="${CSS.escape(rowKey)}"]`);
    const same = row?.querySelector(`button[data-key="${focused.getAttribute("data-key")}"]`);
    const successor = same ?? row?.querySelector("button");
    (successor as HTMLElement | undefined)?.focus({ preventScroll: true });
  });
}
