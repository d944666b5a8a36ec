import { htlcStates, isReleased, paidMsat } from "../states/invoice-states.ts";
import {
  type Change,
  finalProgress,
  heldProgress,
  lostProgress,
  type StoredInvoice,
  type TrackedItem,
} from "./tracked-item.ts";

/** Returns the change of a non-AMP invoice that must be delivered to the app, if there is one. */
export function describeInvoiceChange(
  invoice: StoredInvoice,
  { change, sentProgress }: TrackedItem,
): (Pick<Change, "state" | "progress"> & Partial<Change>) | undefined {
  switch (invoice.state) {
    // An app has nothing to do about a released invoice until it is final.
    case "OPEN":
    case "PENDING_SETTLE":
      return undefined;
    case "ACCEPTED":
      return { state: "held", progress: heldProgress };
    case "SETTLED":
      return { state: "settled", progress: finalProgress, paidBy: invoice.hash };
    case "CANCELED":
      if (isReleased(invoice))
        return describeLoss(invoice, change !== undefined || sentProgress > 0);
      return change?.state === "held"
        ? { state: "canceled", progress: finalProgress, satoshis: change.satoshis }
        : undefined;
  }
}

/** Describes a loss. A total loss is reported only if the app could have been expecting the payment. */
function describeLoss({ htlcs }: StoredInvoice, wasExpected: boolean) {
  const collectedSatoshis = Number(paidMsat(htlcs)) / 1000;
  if (collectedSatoshis === 0 && !wasExpected) return undefined;
  const releasedMsat = htlcs
    .filter(({ state }) => htlcStates[state].isReleased)
    .reduce((total, { amountMsat }) => total + Number(amountMsat), 0);
  const satoshis = releasedMsat / 1000;
  return { state: "canceled", progress: lostProgress, satoshis, collectedSatoshis } as const;
}
