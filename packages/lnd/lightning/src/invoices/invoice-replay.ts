/** What SubscribeInvoices replays, and what it reports afterwards, with each kind of store. */
import type { InvoiceStoreRules } from "../stores/store-rules.ts";
import {
  getSettleIndex,
  type InvoiceEvent,
  type InvoiceRecord,
  type InvoiceUpdate,
  listSettledHtlcs,
} from "./invoice-record.ts";
import type { InvoiceStore, ListCursor } from "./invoice-store.ts";

/** The newest invoice and settlement that a subscriber has. */
export interface Indexes {
  readonly addIndex: number;
  readonly settleIndex: number;
}

/** Yields the invoices that were added after an index, which must be positive. */
export async function* replayAdded(
  list: (from: ListCursor) => AsyncIterable<InvoiceRecord>,
  afterIndex: number,
  { skipsAfterDeletedIndex }: InvoiceStoreRules,
): AsyncIterable<InvoiceRecord> {
  // lnd seeks to the first invoice at or after the index, and takes it for the one that the app has.
  let isSkipping = skipsAfterDeletedIndex;
  const offset = isSkipping ? afterIndex - 1 : afterIndex;
  for await (const invoice of list({ offset, isReversed: false })) {
    if (!isSkipping) yield invoice;
    isSkipping = false;
  }
}

/** Yields the settlements after an index, in the store's order. */
export async function* replaySettled(
  store: Pick<InvoiceStore, "rules" | "listSettled">,
  afterIndex: number,
): AsyncIterable<InvoiceUpdate> {
  const updates = store.listSettled(afterIndex);
  if (!store.rules.replaysByCreation) return yield* updates;
  const ordinary: InvoiceRecord[] = [];
  const ampPayments: { addIndex: number; setId: string }[] = [];
  // Each payment comes with the HTLCs of all, so keeping every copy would take quadratic memory.
  const ampInvoices = new Map<number, InvoiceRecord>();
  for await (const { invoice, setId } of updates) {
    if (setId === undefined) ordinary.push(invoice);
    else {
      ampPayments.push({ addIndex: invoice.addIndex, setId });
      ampInvoices.set(invoice.addIndex, invoice);
    }
  }
  for (const invoice of ordinary.sort((a, b) => a.addIndex - b.addIndex)) yield { invoice };
  for (const { addIndex, setId } of ampPayments) {
    const invoice = ampInvoices.get(addIndex) as InvoiceRecord;
    const settleIndex = getSettleIndex({ invoice, setId });
    const settledUnix = listSettledHtlcs(invoice, setId)[0]?.resolveUnix ?? 0;
    yield { setId, invoice: { ...invoice, settleIndex, settledUnix } };
  }
}

/** Yields the new invoices and settlements among `events`, except those that were replayed. */
export async function* notifyAfter(
  events: AsyncIterable<InvoiceEvent>,
  { addIndex, settleIndex }: Indexes,
  rules: InvoiceStoreRules,
): AsyncIterable<InvoiceUpdate> {
  for await (const event of events) {
    const isNewlyAdded = event.kind === "added" && event.invoice.addIndex > addIndex;
    const isNewlySettled = event.kind === "state" && getSettleIndex(event) > settleIndex;
    if (isNewlyAdded || isNewlySettled) yield toNotification(event, rules);
  }
}

/** Returns a new settlement with the index that its notification has. */
function toNotification(update: InvoiceUpdate, rules: InvoiceStoreRules): InvoiceUpdate {
  const { invoice, setId } = update;
  if (setId === undefined || !rules.numbersEachAmpHtlc) return update;
  const lastIndex = getSettleIndex(update) + listSettledHtlcs(invoice, setId).length - 1;
  const settledSets = { ...invoice.settledSets, [setId]: lastIndex };
  return { setId, invoice: { ...invoice, settledSets } };
}
