import { useRef } from "preact/hooks";
import type { ActivityRow } from "../../../src/develop/activity-rows.ts";
import { CopyButton } from "../../ui/copy-button.tsx";
import { useLabAction } from "../lab-action.tsx";
import { EnlargeButton, QrCode } from "../qr-code.tsx";
import { RowState } from "./activity-table.tsx";
import { RowButtons, type RowHandlers } from "./row-buttons.tsx";

/** A row's state, its actions, its whole memo, and what can be copied. */
export function RowDetails(props: { row: ActivityRow | undefined; handlers: RowHandlers }) {
  const { row, handlers } = props;
  const progress = useLabAction();
  const buttons = useRef<HTMLDivElement>(null);
  if (row === undefined) return <p>It is no longer among the latest.</p>;
  const code = { text: `lightning:${row.invoice}`.toUpperCase(), name: "Invoice QR code" };
  const hasQrCode = row.invoice !== "" && row.key.startsWith("invoice");
  const actions = row.actions?.filter(({ kind }) => kind !== "show") ?? [];
  return (
    <div class={`details ${row.tone}`}>
      {hasQrCode && <QrCode {...code} />}
      <div>
        <p class="state" role="status">
          <RowState row={row} progress={progress} />
        </p>
        {row.memo !== "" && <p class="memo">{row.memo}</p>}
        {row.invoice !== "" && <CopyableValue label="Invoice" text={row.invoice} />}
        <CopyableValue
          label={row.key.startsWith("deposit") ? "Txid" : "Hash"}
          text={row.paymentHash}
        />
        <div ref={buttons} class="row" tabIndex={-1}>
          <RowButtons
            row={{ ...row, actions }}
            handlers={handlers}
            progress={progress}
            focusTarget={buttons}
          />
          {hasQrCode && <EnlargeButton {...code}>Enlarge QR code</EnlargeButton>}
        </div>
      </div>
    </div>
  );
}

function CopyableValue({ label, text }: { label: string; text: string }) {
  return (
    <div class="row">
      <span class="quiet">{label}</span>
      <code class="value">{text}</code>
      <CopyButton label={`Copy ${label.toLowerCase()}`} text={text}>
        Copy
      </CopyButton>
    </div>
  );
}
