import * as z from "zod";
import { defineLinkFault } from "../common/link-fault.ts";
import type { Direction } from "../common/toxic.ts";

const msPerSecond = 1000;

/**
 * Limits the bandwidth of each connection, per direction. A chunk waits until the ones before it
 * have been sent.
 */
export const bandwidth = defineLinkFault({
  kind: "bandwidth",
  fields: {
    bytesPerSecond: z.number().min(1).describe("per connection and direction"),
  },
  summary: "bandwidth is limited",
  describeEffect: ({ bytesPerSecond }) => `carries ${bytesPerSecond} bytes a second`,
  toxic: ({ bytesPerSecond }) => ({
    openJudge: () => {
      const busyUntilMs = { toServer: 0, toClient: 0 } satisfies Record<Direction, number>;
      return ({ direction, byteLength, nowMs }) => {
        const transmitMs = (byteLength * msPerSecond) / bytesPerSecond;
        busyUntilMs[direction] = Math.max(nowMs, busyUntilMs[direction]) + transmitMs;
        return { delayMs: busyUntilMs[direction] - nowMs };
      };
    },
  }),
});
