import { rateField } from "../fields.ts";
import { defineLinkFault } from "../link-fault.ts";

/**
 * Duplicated packets. TCP drops the copy, so no application sees one: this fault exists to show that. It still uses
 * randomness, so that other faults on the link behave as they would next to one with an effect.
 */
export const duplicate = defineLinkFault({
  kind: "duplicate",
  fields: { rate: rateField },
  summary: "packets arrive twice, and the copy is ignored, as in TCP",
  runtimes: ["memory"],
  describeEffect: ({ rate }) => `doubles ${Number((rate * 100).toFixed(2))} % of its packets`,
  toxic: () => ({
    openJudge: (random) => () => {
      random.nextFloat();
      return "pass";
    },
  }),
});
