import type { TrackedItem } from "./tracked-item.ts";

/** How many are followed at a time. Later ones are not judged. */
const maxOpen = 10_000;

/**
 * Decides whether an app must learn of payments without an invoice, such as keysends. A correct app
 * may ignore them, so that takes evidence from its calls.
 */
export class SpontaneousPayments {
  /** The hashes of those that are being followed. */
  readonly open = new Set<string>();
  #isExpected = false;
  #followsAllInvoices = false;
  #readsOwnInvoices = false;

  get hasRoom(): boolean {
    return this.open.size < maxOpen;
  }

  /** An app that catches up on its own invoices alone may have chosen to ignore the others. */
  get areJudged(): boolean {
    return this.#isExpected || (this.#followsAllInvoices && !this.#readsOwnInvoices);
  }

  /** Records that the app has created an offer, or has asked about such a payment. */
  noteExpected(): void {
    this.#isExpected = true;
  }

  /** Records that the app has called SubscribeInvoices. */
  noteSubscription(): void {
    this.#followsAllInvoices = true;
  }

  /** Records a list that has only pending invoices. */
  notePendingList(): void {
    this.#readsOwnInvoices = true;
  }

  /** Records a lookup of one invoice, or a stream for it. */
  noteLookup(item: TrackedItem | undefined): void {
    if (item?.isSpontaneous) this.noteExpected();
    else if (item?.kind === "invoice") this.#readsOwnInvoices = true;
  }
}
