import { useState } from "preact/hooks";
import {
  type ActivityRow,
  type ActivityTabs,
  listActivityRows,
} from "../../../src/develop/activity-rows.ts";
import { hasFailed } from "../../../src/develop/describe-call.ts";
import { describeTerms } from "../../../src/develop/format.ts";
import { Button } from "../../ui/button.tsx";
import { type Lab, useLab } from "../use-lab.ts";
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

const lockedText = "Your node’s invoices and payments are unknown until it is unlocked.";

/** The lists of the app's invoices, payments and calls, with the forms that act on them. */
export function ActivityLists({ onOpenChannel }: { onOpenChannel: (to: string) => void }) {
  const lab = useLab();
  const { network, connections, appNode, isOffline } = lab;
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
        <TabList label="Lists" tabs={listTabs(lab)} value={tab} onChange={setTab} />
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
        <TabContent tab={tab} rows={rows} handlers={handlers} />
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

function TabContent(props: { tab: TabName; rows: ActivityTabs; handlers: RowHandlers }) {
  const { tab, rows, handlers } = props;
  const isUnknown = isHistoryUnknown(useLab());
  if (tab === "calls") return <CallsTable />;
  const emptyText = isUnknown ? "" : emptyTexts[tab];
  return (
    <>
      {isUnknown && <p class="quiet empty">{lockedText}</p>}
      <ActivityTable rows={rows[tab]} emptyText={emptyText} handlers={handlers} />
    </>
  );
}

const listOwnInvoices = ({ network, appNode }: Lab) =>
  network.invoices.filter(({ payee }) => payee === appNode);

/** The lab reads a node's records when the node first serves, and keeps them from then on. */
function isHistoryUnknown(lab: Lab): boolean {
  const count = listOwnInvoices(lab).length + lab.network.payments.length;
  return lab.view.nodes[0]?.status === "locked" && count === 0;
}

function listTabs(lab: Lab): readonly Tab<TabName>[] {
  const { network, calls } = lab;
  const count = ({ length }: readonly unknown[]) =>
    length >= fullLength ? `${fullLength}+` : String(length);
  const countIfKnown = (own: readonly unknown[]) => !isHistoryUnknown(lab) && { count: count(own) };
  return [
    { name: "latest", caption: "Latest" },
    { name: "invoices", caption: "Invoices", ...countIfKnown(listOwnInvoices(lab)) },
    { name: "payments", caption: "Payments", ...countIfKnown(network.payments) },
    {
      name: "calls",
      caption: "Calls",
      count: count(calls),
      errors: calls.filter(hasFailed).length,
    },
  ];
}
