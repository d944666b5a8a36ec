import { msField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/** Delays each chunk by `latencyMs` ± `jitterMs`, uniformly distributed, without reordering. */
export const latency = defineLinkFault({
  kind: "latency",
  fields: {
    latencyMs: msField.describe("the added delay, in each direction"),
    jitterMs: msField.exactOptional().describe("random variation, plus or minus; default 0"),
  },
  summary: "traffic is delayed, with optional jitter",
  describeEffect: ({ latencyMs, jitterMs = 0 }) =>
    `takes ${latencyMs} ms${jitterMs === 0 ? "" : ` ± ${jitterMs} ms`} longer`,
  toxic: ({ latencyMs, jitterMs = 0 }) => ({
    ...(jitterMs === 0 && { constantDelayMs: latencyMs }),
    openJudge: (random) => () => ({
      delayMs: Math.max(0, latencyMs + (2 * random.nextFloat() - 1) * jitterMs),
    }),
  }),
});
