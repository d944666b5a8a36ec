import { startingStates } from "@leaderlab/check-facts";
import { adviseCheck } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** PROBE014: lnd only passes through RPC_ACTIVE, so a check for that state alone can miss it. */
export const stopsAtRpcActive: CheckRule = {
  id: "PROBE014",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a wait that accepts RPC_ACTIVE, but not SERVER_ACTIVE",
  reason:
    "lnd is in RPC_ACTIVE while it syncs to the chain, and then stays in SERVER_ACTIVE. A node that is already synced can pass through between two polls, and a loop that waits for RPC_ACTIVE then never ends.",
  advice: adviseCheck,
  example: {
    wrong: "until lncli state | grep -q RPC_ACTIVE; do sleep 1; done",
    right: "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done",
  },
  explainsState: (row) =>
    row.state === "RPC_ACTIVE" || (shouldPass(row) && !startingStates.includes(row.state)),
  check: {
    *probe({ probe }) {
      if (probe.verdict("RPC_ACTIVE") !== "yes" || probe.verdict("SERVER_ACTIVE") !== "no") return;
      const command = probe.findStateQuery();
      yield {
        message:
          probe.role === "waiter"
            ? "it waits for RPC_ACTIVE, which ends once lnd has synced: in SERVER_ACTIVE it waits forever"
            : "it passes in RPC_ACTIVE, which ends once lnd has synced, and fails in SERVER_ACTIVE",
        states: ["RPC_ACTIVE", "SERVER_ACTIVE"],
        position: probe.locate(command, command?.pipeline),
      };
    },
  },
};
