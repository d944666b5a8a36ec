import { rateField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/**
 * Duplicates packets. TCP discards the copies, so applications never see them; this fault exists to
 * demonstrate that. It still draws a random number per chunk, like any other probabilistic fault on
 * the link.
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
