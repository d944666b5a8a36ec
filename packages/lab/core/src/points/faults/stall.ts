import { formatSeconds } from "@leaderlab/clock";
import { parsePoint } from "../point-names.ts";
import { reportsOutcome, wasDisconnected } from "../traced-call.ts";
import { waitFor } from "./fault-context.ts";
import type { FaultKind } from "./fault-kind.ts";

/** Delays the payment at its point. That payment waits for every fault, so a stall only has to last. */
export const stall: FaultKind<"stall"> = {
  name: "stall",
  sparesCalls: true,
  restriction: {
    test: ({ method }) => method === undefined,
    text: "at in-flight, unpaid and released",
  },
  run: (context) => waitFor(context, context.injection.fault.durationMs),
  describe({ fault }) {
    const duration = formatSeconds(fault.durationMs);
    const { kind } = parsePoint(fault.point);
    if (kind === "released")
      return `The invoice's preimage was released, and its payment was collected ${duration} later.`;
    return kind === "unpaid"
      ? `The customer waited ${duration} before paying.`
      : `The payment stayed in flight for ${duration}.`;
  },
  usualFix: {
    text: "A timeout is not a failure. Keep the item pending, and ask lnd until it is final.",
    // A stall breaks no call, so the app itself has given up on any that was disconnected.
    isSupported: ({ interrupted, later }) =>
      [...interrupted, ...later].some(wasDisconnected) && !later.some(reportsOutcome),
  },
};
