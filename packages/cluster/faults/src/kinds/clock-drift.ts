import { formatSeconds } from "@leaderlab/clock";
import * as z from "zod";
import { allRuntimes, type FaultKind } from "../common/fault-kind.ts";
import { nodeField } from "../common/fields.ts";

/** Limits drift to ±50% of the cluster's clock speed. */
const maxPartsPerMillion = 500_000;
const maxSkewMs = 365 * 86_400_000;

const schema = z.strictObject({
  kind: z.literal("clockDrift"),
  node: nodeField,
  partsPerMillion: z
    .number()
    .min(-maxPartsPerMillion)
    .max(maxPartsPerMillion)
    .describe("how much faster its clock runs than the cluster's; negative: slower"),
  skewMs: z
    .int()
    .min(-maxSkewMs)
    .max(maxSkewMs)
    .exactOptional()
    .describe("how far its time of day jumps ahead; negative: back"),
});

/**
 * Clock drift makes the node's timers fire early or late. etcd still expires leases by its own
 * clock.
 */
export const clockDrift: FaultKind<typeof schema> = {
  schema,
  on: "node",
  runtimes: allRuntimes,
  summary: "the node's clock runs faster or slower than the others'",
  describe: ({ node, partsPerMillion, skewMs = 0 }) => {
    const drift = `goes ${Math.abs(partsPerMillion)} ppm too ${partsPerMillion < 0 ? "slow" : "fast"}`;
    if (skewMs === 0) return `the clock of ${node} ${drift}`;
    const skew = `is ${formatSeconds(Math.abs(skewMs))} ${skewMs < 0 ? "behind" : "ahead"}`;
    return `the clock of ${node} ${skew}${partsPerMillion === 0 ? "" : ` and ${drift}`}`;
  },
  start: ({ node, partsPerMillion, skewMs }, targets) =>
    targets.driftClock(node, partsPerMillion, skewMs),
};
