import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { useRef } from "preact/hooks";
import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { formatAge } from "../../../src/develop/format.ts";
import { Button } from "../../ui/button.tsx";
import { useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { RowButtons, type RowHandlers } from "./row-buttons.tsx";

interface ActivityTableProps {
  readonly rows: readonly ActivityRow[];
  readonly emptyText: string;
  readonly handlers: RowHandlers;
}

/** Invoices and payments, one per row. */
export function ActivityTable({ rows, emptyText, handlers }: ActivityTableProps) {
  if (rows.length === 0) return <p class="quiet empty">{emptyText}</p>;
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
      <tbody>
        {rows.map((row) => (
          <Row key={row.key} row={row} handlers={handlers} />
        ))}
      </tbody>
    </table>
  );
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
        <RowState row={row} refusal={progress.error} />
      </td>
      <td class="actions">
        <RowButtons row={row} handlers={handlers} progress={progress} focusTarget={title} />
      </td>
    </tr>
  );
}

/** A row's state as a sentence or two, and why the lab refused its last action, if it did. */
export function RowState({ row, refusal }: { row: ActivityRow; refusal: Error | undefined }) {
  const { state, detail, code, missed } = row;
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
      {refusal && (
        <span class="refusal" role="alert">
          {refusal.message}
        </span>
      )}
    </>
  );
}
