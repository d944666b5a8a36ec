import type { LabCall } from "@leaderlab/lnd-sim";
import { useState } from "preact/hooks";
import {
  type ActivityRow,
  type ActivityTabs,
  listActivityRows,
} from "../../../src/develop/activity-rows.ts";
import { hasFailed } from "../../../src/develop/describe-call.ts";
import { describeTerms } from "../../../src/develop/format.ts";
import { Button } from "../../ui/button.tsx";
import { useLab } from "../use-lab.ts";
import { ActivityTable } from "./activity-table.tsx";
import { CallsTable } from "./calls-table.tsx";
import { CreateInvoice } from "./create-invoice.tsx";
import { FailNextPayment } from "./fail-next-payment.tsx";
import { LabDialog } from "./lab-dialog.tsx";
import { PayDialog, type PayRequest } from "./pay-dialog.tsx";
import type { RowHandlers } from "./row-buttons.tsx";
import { RowDetails } from "./row-details.tsx";
import { getTabId, type Tab, TabList } from "./tab-list.tsx";

type TabName = keyof ActivityTabs | "calls";

/** The lab lists this many invoices, payments and calls, so a list of this length may be cut short. */
const fullLength = 100;

const emptyTexts: Readonly<Record<keyof ActivityTabs, string>> = {
  latest: "Your app’s invoices, payments and deposits will appear here.",
  invoices: "No invoices yet. When your app adds one, you can pay it here.",
  payments: "No payments yet. Send a payment, or create an invoice for your app to pay.",
};

/** The lists of the app's invoices, payments and calls, with the forms that act on them. */
export function ActivityLists({ onOpenChannel }: { onOpenChannel: (to: string) => void }) {
  const { network, connections, appNode, calls, isOffline } = useLab();
  const [tab, setTab] = useState<TabName>("latest");
  const [shown, setShown] = useState<ActivityRow>();
  const [unpaid, setUnpaid] = useState<PayRequest>();
  const [actedKey, setActedKey] = useState<string>();
  const [payer, setPayer] = useState("");
  const rows = listActivityRows(network, appNode, connections.unixMs);
  const findRow = (key: string | undefined) =>
    [...rows.invoices, ...rows.payments, ...rows.latest].find((row) => row.key === key);
  const acted = findRow(actedKey);
  const handlers: RowHandlers = {
    onAct: setActedKey,
    onShow: setShown,
    onUnpaid: setUnpaid,
    onOpenChannel(to) {
      setShown(undefined);
      onOpenChannel(to);
    },
  };
  return (
    <section class="card lists" aria-label="Invoices, payments and calls">
      <header>
        <TabList label="Lists" tabs={listTabs(rows, calls)} value={tab} onChange={setTab} />
        <div class="row tools">
          <Button
            aria-haspopup="dialog"
            disabled={isOffline}
            onClick={() => setUnpaid({ invoice: "" })}
          >
            Paste an invoice
          </Button>
          <CreateInvoice invoices={rows.invoices} handlers={handlers} />
          <FailNextPayment />
        </div>
      </header>
      <div key={tab} role="tabpanel" aria-labelledby={getTabId(tab)}>
        {tab === "calls" ? (
          <CallsTable />
        ) : (
          <ActivityTable rows={rows[tab]} emptyText={emptyTexts[tab]} handlers={handlers} />
        )}
      </div>
      <p class="unseen" role="status">
        {acted && `${acted.title}: ${acted.state}`}
      </p>
      {shown && (
        <LabDialog
          title={shown.title}
          hint={`For ${describeTerms({ ...shown, memo: "" })}.`}
          onClose={() => setShown(undefined)}
        >
          <RowDetails row={findRow(shown.key)} handlers={handlers} />
        </LabDialog>
      )}
      {unpaid && (
        <PayDialog
          key={unpaid.invoice}
          {...unpaid}
          payer={payer}
          onPayer={setPayer}
          onClose={() => setUnpaid(undefined)}
        />
      )}
    </section>
  );
}

function listTabs(rows: ActivityTabs, calls: readonly LabCall[]): readonly Tab<TabName>[] {
  const count = ({ length }: readonly unknown[]) =>
    length >= fullLength ? `${fullLength}+` : String(length);
  return [
    { name: "latest", caption: "Latest" },
    { name: "invoices", caption: "Invoices", count: count(rows.invoices) },
    { name: "payments", caption: "Payments", count: count(rows.payments) },
    {
      name: "calls",
      caption: "Calls",
      count: count(calls),
      errors: calls.filter(hasFailed).length,
    },
  ];
}
