import type { Exchange } from "../exchange.ts";
import type { ChannelRef, InvoiceRef } from "../story.ts";

/** What earlier chapters of the main story leave for later ones. */
export interface Shared {
  ab: ChannelRef;
  bc: ChannelRef;
  ac: ChannelRef;
  /** Carol's SubscribeInvoices stream. */
  invoices: Exchange;
  plain: InvoiceRef;
  open: InvoiceRef;
  brief: InvoiceRef;
  rich: InvoiceRef;
  amp: InvoiceRef;
  cancelled: InvoiceRef;
}
