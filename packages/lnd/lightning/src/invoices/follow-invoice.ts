import type { Clock, Timer } from "@leaderlab/clock";
import type { Broadcast } from "@leaderlab/lnd-node";
import { invoiceStates } from "../states/invoice-states.ts";
import {
  expiresAtUnixMs,
  type InvoiceEvent,
  type InvoiceRecord,
  isPending,
  listUncollected,
} from "./invoice-record.ts";

/** What `followInvoice` needs from the registry. */
export interface FollowInvoiceDeps {
  readonly events: Broadcast<InvoiceEvent>;
  readonly clock: Pick<Clock, "unixNow" | "setTimer">;
  /** Reads the invoice from the database. */
  readonly find: () => Promise<InvoiceRecord | undefined>;
  readonly withExpiry: (invoice: InvoiceRecord) => InvoiceRecord | undefined;
  /** Whether an open stream reports the released stage, and the end of each of its HTLCs. */
  readonly reportsRelease: boolean;
}

/**
 * Yields an invoice's current state and every change, until it is settled or canceled. If it does
 * not exist yet, waits for it. Mirrors: lnd invoicesrpc SubscribeSingleInvoice.
 */
export async function* followInvoice(
  hash: string,
  signal: AbortSignal,
  deps: FollowInvoiceDeps,
): AsyncIterable<InvoiceRecord> {
  const events = deps.events.subscribe(signal);
  let expiry: Timer | undefined;
  try {
    let last = await deps.find();
    if (last !== undefined) {
      yield last;
      if (!isPending(last)) return;
      expiry = scheduleExpiry(last, deps);
    }
    for await (const { invoice } of events) {
      if (invoice.hash !== hash || (last && !isNews(invoice, last, deps))) continue;
      last = invoice;
      yield invoice;
      if (!isPending(invoice)) return;
      expiry ??= scheduleExpiry(invoice, deps);
    }
  } finally {
    expiry?.cancel();
    events.stop();
  }
}

function isNews(invoice: InvoiceRecord, last: InvoiceRecord, deps: FollowInvoiceDeps): boolean {
  if (invoiceStates[invoice.state].legacyState && !deps.reportsRelease) return false;
  // As in lnd, AMP payments are not reported, because they leave the invoice open.
  return (
    invoice.state !== last.state || listUncollected(invoice).length < listUncollected(last).length
  );
}

/** Schedules a notification for when an invoice expires. Mirrors: lnd invoices.InvoiceExpiryWatcher. */
function scheduleExpiry(invoice: InvoiceRecord, deps: FollowInvoiceDeps): Timer {
  const { clock, events, find, withExpiry } = deps;
  const getDelayMs = () => expiresAtUnixMs(invoice) - clock.unixNow();
  const timer = clock.setTimer(getDelayMs(), async () => {
    // Timers are monotonic, and the wall clock may have been set back.
    if (getDelayMs() > 0) return timer.reset(Math.max(1, getDelayMs()));
    // Garbage collection may have deleted the invoice.
    const current = await find().then(
      (found) => found ?? withExpiry(invoice),
      () => undefined,
    );
    if (current?.state === "CANCELED") events.publish({ kind: "state", invoice: current });
  });
  return timer;
}
