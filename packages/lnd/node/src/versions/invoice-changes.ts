import { methodsOf, simulated } from "./version-change.ts";

/** Changes to the life cycle of an invoice. */
export const invoiceChanges = {
  releasedStage: simulated(
    "0.22",
    "An invoice is `SETTLED` only once its HTLCs are collected, and no longer as soon as the preimage is released. In between it is `ACCEPTED`, even if it is no hold invoice. If an HTLC is lost, it ends as `CANCELED`. Wait for `SETTLED` or `CANCELED`, book the sum of the `SETTLED` HTLCs, and check `preimage_released` before you take `CANCELED` to mean unpaid. If an invoice was collected in part, `CancelInvoice` succeeds and `DeleteCanceledInvoice` fails.",
    {
      methods: [
        ...methodsOf.lightning(
          "LookupInvoice",
          "ListInvoices",
          "SubscribeInvoices",
          "DeleteCanceledInvoice",
        ),
        ...methodsOf.invoices(
          "LookupInvoiceV2",
          "SubscribeSingleInvoice",
          "SettleInvoice",
          "CancelInvoice",
        ),
      ],
    },
  ),
} as const;
