import { msField, rateField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/** Reorders packets. TCP reassembles them in order, so the effect is head-of-line blocking. */
export const reorder = defineLinkFault({
  kind: "reorder",
  fields: {
    rate: rateField,
    delayMs: msField.describe("how much later an overtaken packet arrives"),
  },
  summary: "packets arrive out of order, and TCP reassembles them",
  runtimes: ["memory"],
  describeEffect: ({ rate, delayMs }) =>
    `reorders ${Number((rate * 100).toFixed(2))} % of its packets, ${delayMs} ms late`,
  toxic: ({ rate, delayMs }) => ({
    openJudge: (random) => () => (random.nextFloat() < rate ? { delayMs } : "pass"),
  }),
});
