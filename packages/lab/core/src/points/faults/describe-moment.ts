import type { Injection } from "../injection.ts";
import { parsePoint } from "../point-names.ts";
import { pointKinds } from "../point-table.ts";

/** Returns the sentence to append if a deposit confirmed while the app could not reach lnd. */
export const describeMissedBlocks = ({ missed }: Injection) =>
  missed.has("blocks") ? " The deposit confirmed before your app was back." : "";

/** Returns the sentences to append if money arrived while the app could not reach lnd. */
export const describeMissed = (injection: Injection) =>
  (injection.missed.has("payment") ? " The payment arrived before your app was back." : "") +
  describeMissedBlocks(injection);

/**
 * Describes when a fault began, as in "before AddInvoice took effect". `node` is how the sentence
 * refers to lnd.
 */
export function describeMoment(name: string, node = "it"): string {
  const point = parsePoint(name);
  return pointKinds[point.kind].describe(point, node);
}
