/** The states of an invoice and of its HTLCs, with lnd's names. Use these tables instead of listing states. */

/** The properties of an invoice state. */
interface InvoiceTraits {
  /** Whether it can no longer change. */
  readonly isFinal: boolean;
  /** Whether a whole payment has arrived, and has no outcome yet. */
  readonly isUnresolved: boolean;
  /** Whether the preimage has left the node. A canceled invoice shows that in its HTLCs instead. */
  readonly isReleased: boolean;
  /** Whether SubscribeInvoices reports it. */
  readonly isAnnounced: boolean;
  /** The state that lnd reports instead, unless it runs with `--invoices.usestatuspendingsettle`. */
  readonly legacyState?: "ACCEPTED";
}

const invoiceTable = {
  OPEN: { isFinal: false, isUnresolved: false, isReleased: false, isAnnounced: true },
  ACCEPTED: { isFinal: false, isUnresolved: true, isReleased: false, isAnnounced: false },
  PENDING_SETTLE: {
    isFinal: false,
    isUnresolved: true,
    isReleased: true,
    isAnnounced: false,
    legacyState: "ACCEPTED",
  },
  SETTLED: { isFinal: true, isUnresolved: false, isReleased: true, isAnnounced: true },
  CANCELED: { isFinal: true, isUnresolved: false, isReleased: false, isAnnounced: false },
} as const;

/** The state of an invoice. `PENDING_SETTLE` is the released stage of lnd 0.22. */
export type InvoiceState = keyof typeof invoiceTable;

export const invoiceStates: Readonly<Record<InvoiceState, InvoiceTraits>> = invoiceTable;

/** The properties of an HTLC state. */
interface HtlcTraits {
  /** Whether the node has yet to settle or cancel it. */
  readonly isHeld: boolean;
  /** Whether the node has settled it, and has yet to learn if it gets the money. */
  readonly isUncollected: boolean;
  /** Whether the node has given out its preimage. */
  readonly isReleased: boolean;
  /** Whether its amount has arrived, or still can. */
  readonly countsAsPaid: boolean;
  /** The state that lnd reports instead, unless it runs with `--invoices.usestatuspendingsettle`. */
  readonly legacyState?: "ACCEPTED" | "CANCELED";
}

const htlcTable = {
  ACCEPTED: { isHeld: true, isUncollected: false, isReleased: false, countsAsPaid: true },
  PENDING_SETTLE: {
    isHeld: false,
    isUncollected: true,
    isReleased: true,
    countsAsPaid: true,
    legacyState: "ACCEPTED",
  },
  SETTLED: { isHeld: false, isUncollected: false, isReleased: true, countsAsPaid: true },
  CANCELED: { isHeld: false, isUncollected: false, isReleased: false, countsAsPaid: false },
  FAILED: {
    isHeld: false,
    isUncollected: false,
    isReleased: true,
    countsAsPaid: false,
    legacyState: "CANCELED",
  },
} as const;

/** The state of an invoice's HTLC. One that is `FAILED` was lost after its preimage was released. */
export type HtlcState = keyof typeof htlcTable;

export const htlcStates: Readonly<Record<HtlcState, HtlcTraits>> = htlcTable;

interface HtlcFields {
  readonly state: HtlcState;
  readonly amountMsat: string;
}

/** Returns the total of the HTLCs that have arrived, or still can. */
export function paidMsat(htlcs: readonly HtlcFields[]): bigint {
  return htlcs
    .filter(({ state }) => htlcStates[state].countsAsPaid)
    .reduce((sum, { amountMsat }) => sum + BigInt(amountMsat), 0n);
}

/** Returns whether an invoice's preimage has left the node, whatever became of the money. */
export function isReleased(invoice: {
  readonly state: InvoiceState;
  readonly htlcs: readonly (HtlcFields & { readonly amp?: unknown })[];
}): boolean {
  return (
    invoiceStates[invoice.state].isReleased ||
    // Each AMP payment has preimages of its own.
    invoice.htlcs.some(({ state, amp }) => htlcStates[state].isReleased && amp === undefined)
  );
}

/** Returns the actual state of an invoice in an RPC response, which may report PENDING_SETTLE as ACCEPTED. */
export function readInvoiceState(invoice: {
  readonly state?: unknown;
  readonly preimage_released?: boolean | undefined;
}): InvoiceState {
  const isDisguised = invoice.state === "ACCEPTED" && invoice.preimage_released;
  return isDisguised ? "PENDING_SETTLE" : (invoice.state as InvoiceState);
}
