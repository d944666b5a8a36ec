import type { Random } from "@leaderlab/clock";
import { rateField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/** Linux's initial TCP retransmission timeout. It doubles with each retry. */
const firstRetransmissionMs = 200;
const maxRetransmissions = 10;

/**
 * Returns the retransmission delay of a chunk when each attempt is lost with probability `rate`.
 */
function retransmissionMs(rate: number, random: Random): number {
  let waitedMs = 0;
  for (let attempt = 0; attempt < maxRetransmissions && random.nextFloat() < rate; attempt++) {
    waitedMs += firstRetransmissionMs * 2 ** attempt;
  }
  return waitedMs;
}

/** Drops packets. TCP retransmits them, so the stream is delayed but never has gaps. */
export const loss = defineLinkFault({
  kind: "loss",
  fields: { rate: rateField },
  summary: "packets are lost and sent again later, as in TCP",
  runtimes: ["memory"],
  describeEffect: ({ rate }) => `loses ${percent(rate)} of its packets`,
  toxic: ({ rate }) => ({
    openJudge: (random) => () => ({ delayMs: retransmissionMs(rate, random) }),
  }),
});

function percent(rate: number): string {
  return `${Number((rate * 100).toFixed(2))} %`;
}
