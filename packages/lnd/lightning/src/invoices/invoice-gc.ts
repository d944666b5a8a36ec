import type { Clock } from "@leaderlab/clock";
import { htlcStates } from "../states/invoice-states.ts";
import { applyExpiry, type InvoiceHtlc, type InvoiceRecord } from "./invoice-record.ts";
import type { InvoiceStore } from "./invoice-store.ts";

const isNeeded = ({ state }: InvoiceHtlc) =>
  htlcStates[state].isHeld || htlcStates[state].isReleased;

/** Whether a canceled invoice holds nothing that is still needed: no HTLC that is held or was released. */
function isGarbage(invoice: InvoiceRecord, nowMs: number): boolean {
  const { state, htlcs } = applyExpiry(invoice, nowMs);
  return state === "CANCELED" && !htlcs.some(isNeeded);
}

/** Deletes all canceled and expired invoices, as `--gc-canceled-invoices-on-startup` does. */
export async function deleteCanceledInvoices(store: InvoiceStore, nowMs: number): Promise<void> {
  for await (const invoice of store.list({ offset: 0, isReversed: false })) {
    if (isGarbage(invoice, nowMs)) await store.delete(invoice.hash);
  }
}

/**
 * Returns a store that deletes each invoice when it is canceled, as with
 * `--gc-canceled-invoices-on-the-fly`. No timer cancels an invoice that expires, so it is deleted
 * when it is next read. Invoices that were canceled without the flag stay.
 */
export function deletingCanceledInvoices(
  store: InvoiceStore,
  clock: Pick<Clock, "unixNow">,
): InvoiceStore {
  const dropExpired = async (invoice: InvoiceRecord | undefined) => {
    if (invoice?.state !== "OPEN" || !isGarbage(invoice, clock.unixNow())) return invoice;
    await store.delete(invoice.hash);
    return undefined;
  };
  return {
    ...store,
    async add(invoice) {
      await dropExpired(await store.find(invoice.hash));
      return store.add(invoice);
    },
    find: (hash) => store.find(hash).then(dropExpired),
    findByAddress: (address) => store.findByAddress(address).then(dropExpired),
    findBySetId: (setId) => store.findBySetId(setId).then(dropExpired),
    async *list(from) {
      for await (const invoice of store.list(from)) {
        if (await dropExpired(invoice)) yield invoice;
      }
    },
    async update(hash, change) {
      if ((await dropExpired(await store.find(hash))) === undefined) return undefined;
      let wasCanceled = false;
      const invoice = await store.update(hash, (stored) => {
        wasCanceled = stored.state === "CANCELED";
        return change(stored);
      });
      if (invoice && !wasCanceled && isGarbage(invoice, clock.unixNow())) await store.delete(hash);
      return invoice;
    },
  };
}
