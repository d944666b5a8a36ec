import { msField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/** Delays the FIN, so that a closed peer appears alive for a while. Resets are not delayed. */
export const slowClose = defineLinkFault({
  kind: "slowClose",
  fields: { delayMs: msField.describe("how long the FIN is delayed") },
  summary: "the other side learns late that a connection was closed",
  describeEffect: ({ delayMs }) => `delivers FINs ${delayMs} ms late`,
  toxic: ({ delayMs }) => ({ closeDelayMs: delayMs }),
});
