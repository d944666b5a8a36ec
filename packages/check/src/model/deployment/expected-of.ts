import { getsTraffic } from "@leaderlab/lnd-timing";
import { type CheckContract, type HeldState, heldStates } from "../check-report.ts";
import type { ProbeRole } from "./probe.ts";

type Expected = "yes" | "no" | "either";

/** The expectations in one state, for a probe that controls traffic and for one that controls restarts. */
interface StateRow {
  readonly traffic: Expected;
  readonly liveness: Expected;
}

/** A process that has ended or is stopped may be restarted, or be found by other means. */
const down: StateRow = { traffic: "no", liveness: "either" };
/** It serves, but a client may not see that: because of the wrong certificate, or its own timeout. */
const doubtful: StateRow = { traffic: "either", liveness: "either" };

/** The states besides lnd's own six, in which a node is healthy and the traffic contract decides. */
const rows: { readonly [S in HeldState]?: StateRow } = {
  /** Looks like WAITING_TO_START. */
  migrating: { traffic: "no", liveness: "yes" },
  "nothing-listening": down,
  hanging: down,
  "stopped-leader": down,
  "tls-changed": doubtful,
  garbage: down,
  slow: doubtful,
};

/**
 * The contract's expectation for a probe in a state. A standby is healthy: it must get no traffic, and a restart moves
 * it to the end of the queue. A startup probe only has to pass once the node serves; whether its
 * budget is long enough for a standby's wait depends on time (PROBE007), not on one result.
 */
export function expectedOf(
  role: ProbeRole,
  state: HeldState,
  contract: CheckContract,
): "yes" | "no" | "either" {
  switch (role) {
    case "readiness":
    case "waiter":
      if (state === "syncing") return contract === "synced" ? "no" : "either";
      return (
        rows[state]?.traffic ??
        (getsTraffic(state, contract === "leader" ? contract : "serving") ? "yes" : "no")
      );
    case "liveness":
      return rows[state]?.liveness ?? "yes";
    case "startup":
      return state === "SERVER_ACTIVE" ? "yes" : "either";
  }
}

/** The expectation for every state that the contract says something about, in the order of reports. */
export function expectationsOf(role: ProbeRole, contract: CheckContract) {
  const states = heldStates.filter((state) => state !== "syncing" || contract === "synced");
  return states.map((state) => ({ state, expected: expectedOf(role, state, contract) }));
}
