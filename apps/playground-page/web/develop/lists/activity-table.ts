import { formatSatoshis } from "@leaderlab/cluster/state";
import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { formatAge } from "../../../src/develop/format.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button } from "../controls.ts";
import type { RowActions } from "./row-actions.ts";

/** Options of `drawActivityTable`. */
export interface ActivityTableOptions {
  readonly nowUnixMs: number;
  readonly actions: RowActions;
  readonly onShow: (row: ActivityRow) => void;
}

/** Draws invoices and payments, one per row. */
export function drawActivityTable(
  rows: readonly ActivityRow[],
  { nowUnixMs, actions, onShow }: ActivityTableOptions,
): Element {
  const heading = (name: string, text: PageChild) =>
    make("th", { scope: "col", class: name }, text);
  const cell = (name: string, ...content: readonly PageChild[]) =>
    make("td", { class: name }, ...content);
  const drawRow = (row: ActivityRow) =>
    make(
      "tr",
      { class: row.missed ? "bad" : row.tone, "data-key": row.key },
      cell("when", formatAge(nowUnixMs - row.unixMs)),
      cell(
        "what",
        button(row.title, () => onShow(row), { "aria-haspopup": "dialog" }),
      ),
      cell("amount", row.satoshis === null ? "any" : formatSatoshis(row.satoshis)),
      cell("state", ...drawState(row), actions.drawFailure(row)),
      cell("actions", ...actions.drawButtons(row)),
    );
  return make(
    "table",
    { class: "activity" },
    make(
      "thead",
      {},
      make(
        "tr",
        {},
        heading("when", "When"),
        heading("what", "What"),
        heading("amount", "Amount, sat"),
        heading("state", "State"),
        heading("actions", make("span", { class: "unseen" }, "Actions")),
      ),
    ),
    make("tbody", {}, ...rows.map(drawRow)),
  );
}

/** Draws a row's state as a sentence or two. */
export function drawState({ state, detail, code, missed }: ActivityRow): readonly PageChild[] {
  return [
    make("b", {}, state),
    detail !== undefined && ` ${detail} `,
    code !== undefined && make("code", {}, code),
    missed !== undefined &&
      make(
        "span",
        { class: "missed" },
        make("b", {}, "Your app was never told."),
        ` ${missed.cause}`,
      ),
  ];
}
