import type { RefObject } from "preact";
import type { ActivityRow, RowAction } from "../../../src/develop/activity-rows.ts";
import { type ApiError, request } from "../../runs/lab-api.ts";
import { Button } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";
import type { LabAction, Report } from "../lab-action.tsx";
import { type Lab, useLab } from "../use-lab.ts";
import { type PayInvoice, usePayInvoice } from "../use-pay-invoice.ts";
import type { PayRequest } from "./pay-dialog.tsx";

/** What a row asks of the rest of the view. */
export interface RowHandlers {
  /** Called with the key of the row that the user acts on. */
  onAct(key: string): void;
  onShow(row: ActivityRow): void;
  /** Called if an invoice needs an amount, or paying it has failed. */
  onUnpaid(request: PayRequest): void;
  onOpenChannel(to: string): void;
}

interface RowButtonsProps {
  readonly row: ActivityRow;
  readonly handlers: RowHandlers;
  readonly progress: LabAction;
  /** Gets the focus, because an action removes its own button. */
  readonly focusTarget: RefObject<HTMLElement | null>;
}

const captions = {
  pay: "Pay",
  expire: "Expire",
  settle: "Settle",
  cancel: "Cancel",
  show: "Show",
  collect: "Collect",
  lose: "Lose",
};
const collectOutcomes = { collect: "all", lose: "none" };

/** The actions of an invoice or a payment. */
export function RowButtons({ row, handlers, progress, focusTarget }: RowButtonsProps) {
  const lab = useLab();
  const payInvoice = usePayInvoice();
  const run = (action: RowAction) => {
    focusTarget.current?.focus();
    handlers.onAct(row.key);
    void progress.run(() =>
      action.kind === "pay"
        ? pay(row, handlers, lab, payInvoice)
        : perform(action, row, handlers).then(() => ""),
    );
  };
  return row.actions?.map((action) => (
    <Button
      key={action.kind}
      class={classes(["pay", "settle", "collect"].includes(action.kind) && "main")}
      aria-disabled={progress.isBusy}
      disabled={lab.isOffline}
      onClick={() => run(action)}
    >
      {getCaption(action)}
    </Button>
  ));
}

/** The row shows how a payment ends, so only an interrupted one needs a report. */
async function pay(
  { invoice, satoshis }: ActivityRow,
  handlers: RowHandlers,
  lab: Lab,
  payInvoice: PayInvoice,
): Promise<Report> {
  if (satoshis === null) {
    handlers.onUnpaid({ invoice });
    return "";
  }
  try {
    const { payment, report } = await payInvoice({ invoice });
    return payment ? "" : report;
  } catch (error) {
    // The dialog shows the error for as long as the lab stays as it is now.
    await lab.refresh();
    handlers.onUnpaid({ invoice, error: error as ApiError });
    return "";
  }
}

async function perform(action: RowAction, row: ActivityRow, handlers: RowHandlers) {
  switch (action.kind) {
    case "show":
      return handlers.onShow(row);
    case "openChannel":
      return handlers.onOpenChannel(action.node);
    case "start":
      return request(`peers/${action.node}/start`, {});
    case "collect":
    case "lose":
      return request("invoices/collect", {
        invoice: action.invoice,
        outcome: collectOutcomes[action.kind],
      });
    default:
      return request(`invoices/${action.kind}`, { invoice: action.invoice });
  }
}

function getCaption(action: RowAction): string {
  if (!("node" in action)) return captions[action.kind];
  return action.kind === "start" ? `Start ${action.node}` : `Open a channel to ${action.node}`;
}
