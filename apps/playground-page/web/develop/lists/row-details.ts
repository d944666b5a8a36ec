import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button, copyButton } from "../controls.ts";
import { drawQrCode, showQrCode } from "../qr-code.ts";
import { drawState } from "./activity-table.ts";
import type { RowActions } from "./row-actions.ts";

/** Draws an invoice's or a payment's state, its actions, its whole memo, and what can be copied. */
export function drawRowDetails(row: ActivityRow, actions: RowActions): Element {
  const { invoice, paymentHash, memo } = row;
  const uri = `lightning:${invoice}`.toUpperCase();
  const qrName = "Invoice QR code";
  const hasQrCode = invoice !== "" && row.key.startsWith("invoice");
  const value = (label: string, text: string, ...buttons: readonly PageChild[]) =>
    make(
      "div",
      { class: "row" },
      make("span", { class: "quiet" }, label),
      make("code", { class: "value" }, text),
      copyButton("Copy", `Copy ${label.toLowerCase()}`, text),
      ...buttons,
    );
  const offered = row.actions?.filter(({ kind }) => kind !== "show");
  return make(
    "div",
    { class: `details ${row.tone}` },
    hasQrCode && drawQrCode(uri, qrName),
    make(
      "div",
      {},
      make("p", { class: "state", role: "status" }, ...drawState(row)),
      make("p", { class: "memo" }, memo),
      invoice !== "" && value("Invoice", invoice),
      value("Hash", paymentHash),
      make(
        "div",
        { class: "row" },
        ...actions.drawButtons(row, offered),
        hasQrCode && button("Enlarge QR code", () => showQrCode(uri, qrName)),
      ),
      actions.drawFailure(row),
    ),
  );
}
