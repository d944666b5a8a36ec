import type { Random } from "@leaderlab/clock";
import { rateField } from "../fields.ts";
import { defineLinkFault } from "../link-fault.ts";

/** Linux's first TCP retransmission timeout; each further one is twice as long, up to a limit. */
const firstRetransmissionMs = 200;
const maxRetransmissions = 10;

/** How long it takes until a piece arrives when each attempt is lost with this probability. */
function retransmissionMs(rate: number, random: Random): number {
  let waitedMs = 0;
  for (let tries = 0; tries < maxRetransmissions && random.nextFloat() < rate; tries++) {
    waitedMs += firstRetransmissionMs * 2 ** tries;
  }
  return waitedMs;
}

/** Lost packets. TCP sends them again, so a stream is delayed and never has a gap. */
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
