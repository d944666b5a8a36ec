import { SavedRows } from "./saved-rows.ts";
import type { TrackedItem } from "./tracked-item.ts";

/** How many are followed at a time. Later ones are not judged. */
const maxOpen = 10_000;

/** A spontaneous AMP payment counts as a keysend. */
type SpontaneousKind = "keysend" | "offer";

const getKind = ({ change }: TrackedItem): SpontaneousKind =>
  change?.isOffer ? "offer" : "keysend";

/**
 * Decides whether an app must learn of payments without an invoice, such as keysends. A correct app
 * may ignore them, so that takes evidence from its calls. SubscribeInvoices is none, because an app
 * needs it for its own invoices.
 */
export class SpontaneousPayments {
  /** The hashes of those that are being followed. */
  readonly open = new Set<string>();
  /** The kinds that the app expects. They are saved, because an app creates an offer only once. */
  readonly #expected: SavedRows<true>;

  constructor(identity: string, records?: Map<string, unknown>) {
    this.#expected = new SavedRows(records, `${identity} expects`);
  }

  get hasRoom(): boolean {
    return this.open.size < maxOpen;
  }

  isExpected(item: TrackedItem): boolean {
    return this.#expected.rows.has(getKind(item));
  }

  /** Records that the app has created an offer. */
  noteOffer(): void {
    this.#expected.set("offer", true);
  }

  /** Records a lookup of one invoice, or a stream for it. */
  noteLookup(item: TrackedItem | undefined): void {
    if (item?.isSpontaneous && item.change) this.#expected.set(getKind(item), true);
  }
}
