import type { Lab } from "./lab.ts";
import { RunningLab } from "./running-lab.ts";

/** How many replies have shown an invoice to the app in each stage. Dispose of it to stop counting. */
export interface InvoiceSightings extends Disposable {
  readonly released: number;
  readonly final: number;
}

/**
 * Counts the lookups, lists and single-invoice streams that show the app an invoice from now on.
 * The standard flows need this because the call log keeps only the start of a list.
 */
export function watchInvoice(lab: Lab, paymentHash: string): InvoiceSightings {
  const counts = { released: 0, final: 0 };
  const { collections } = toRunningLab(lab).nodes.deps.lightning;
  return Object.assign(
    counts,
    collections.watch(paymentHash, (stage) => counts[stage]++),
  );
}

/** Says what a real lnd or its app has used that leaderlab does not know, so that no verdict is possible. */
export const describeUnknowns = (lab: Lab) => toRunningLab(lab).nodes.deps.real?.describeUnknowns();

function toRunningLab(lab: Lab): RunningLab {
  if (lab instanceof RunningLab) return lab;
  throw new TypeError("Pass a lab that startLab has returned.");
}
