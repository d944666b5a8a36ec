import { formatSeconds } from "@leaderlab/clock";
import { parsePoint } from "../point-names.ts";
import { listPointKinds, pointKinds } from "../point-table.ts";
import { reportsOutcome, wasDisconnected } from "../traced-call.ts";
import { waitFor } from "./fault-context.ts";
import { type FaultKind, onlyAt } from "./fault-kind.ts";

/** Delays the payment or deposit at its point. That waits for every fault, so a stall only has to last. */
export const stall: FaultKind<"stall"> = {
  name: "stall",
  sparesCalls: true,
  restriction: onlyAt(...listPointKinds(({ describeStall }) => describeStall)),
  run: (context) => waitFor(context, context.injection.fault.durationMs),
  describe: ({ fault }) =>
    pointKinds[parsePoint(fault.point).kind].describeStall?.(formatSeconds(fault.durationMs)) ?? "",
  usualFix: {
    text: "A timeout is not a failure. Keep the item pending, and ask lnd until it is final.",
    // A stall breaks no call, so the app itself has given up on any that was disconnected.
    isSupported: ({ interrupted, later }) =>
      [...interrupted, ...later].some(wasDisconnected) && !later.some(reportsOutcome),
  },
};
