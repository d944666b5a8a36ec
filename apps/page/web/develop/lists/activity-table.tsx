import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { formatAge } from "../../../src/develop/format.ts";
import { Button } from "../../ui/button.tsx";
import { type LabAction, useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { RowButtons, type RowHandlers } from "./row-buttons.tsx";

interface ActivityTableProps {
  readonly rows: readonly ActivityRow[];
  readonly emptyText: string;
  readonly handlers: RowHandlers;
}

/** Invoices and payments, one per row. */
export function ActivityTable({ rows, emptyText, handlers }: ActivityTableProps) {
  const { ordered, ...bodyProps } = useSteadyOrder(rows);
  if (rows.length === 0) return emptyText ? <p class="quiet empty">{emptyText}</p> : null;
  return (
    <table class="activity">
      <thead>
        <tr>
          <th class="when">When</th>
          <th class="what">What</th>
          <th class="amount">Amount, sat</th>
          <th class="state">State</th>
          <th class="actions">
            <span class="unseen">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody {...bodyProps}>
        {ordered.map((row) => (
          <Row key={row.key} row={row} handlers={handlers} />
        ))}
      </tbody>
    </table>
  );
}

/** How long the rows stay in place after a click on an action, which removes its own button. */
const steadyMs = 2000;

/** Keeps the rows in place while the pointer is on an action. New ones go last until it leaves. */
function useSteadyOrder(rows: readonly ActivityRow[]) {
  const ref = useRef<HTMLTableSectionElement>(null);
  const last = useRef({ rows, clickMs: -steadyMs }).current;
  // A touch screen leaves whatever was tapped last hovered.
  const isAimedAt =
    matchMedia("(hover: hover)").matches && ref.current?.querySelector(".actions button:hover");
  const findPosition = ({ paymentHash }: ActivityRow) => {
    // A payment takes the place of the invoice that it pays.
    const index = last.rows.findIndex((row) => row.paymentHash === paymentHash);
    return index < 0 ? last.rows.length : index;
  };
  const isSteady = isAimedAt || performance.now() - last.clickMs < steadyMs;
  last.rows = isSteady ? rows.toSorted((a, b) => findPosition(a) - findPosition(b)) : rows;
  const onClickCapture = ({ target }: MouseEvent) => {
    if ((target as Element).closest(".actions")) last.clickMs = performance.now();
  };
  return { ordered: last.rows, ref, onClickCapture };
}

function Row({ row, handlers }: { row: ActivityRow; handlers: RowHandlers }) {
  const { connections } = useLab();
  const progress = useLabAction();
  const title = useRef<HTMLButtonElement>(null);
  return (
    <tr class={row.missed ? "bad" : row.tone}>
      <td class="when">{formatAge(connections.unixMs - row.unixMs)}</td>
      <td class="what">
        <Button ref={title} aria-haspopup="dialog" onClick={() => handlers.onShow(row)}>
          {row.title}
        </Button>
      </td>
      <td class="amount">{row.satoshis === null ? "any" : formatSatoshis(row.satoshis)}</td>
      <td class="state">
        <RowState row={row} progress={progress} />
      </td>
      <td class="actions">
        <RowButtons row={row} handlers={handlers} progress={progress} focusTarget={title} />
      </td>
    </tr>
  );
}

/** A row's state as a sentence or two, and what became of its last action. */
export function RowState({ row, progress }: { row: ActivityRow; progress: LabAction }) {
  const { state, detail, code, missed } = row;
  const { error, message, clear } = progress;
  // A refusal is about the state that the row was in.
  const refusedIn = useRef(state);
  useLayoutEffect(() => {
    if (error === undefined) refusedIn.current = state;
    else if (state !== refusedIn.current) clear();
  });
  return (
    <>
      <b>{state}</b>
      {detail && ` ${detail} `}
      {code && <code>{code}</code>}
      {missed && (
        <span class="missed">
          <b>Your app was never told.</b> {missed.cause}
        </span>
      )}
      {message !== "" && (
        <span class={error ? "refusal" : "report"} role="alert">
          {message}
        </span>
      )}
    </>
  );
}
