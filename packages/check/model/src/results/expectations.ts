import { getsTraffic } from "@leaderlab/lnd-timing";
import type { ProbeRole } from "../deployment/probe.ts";
import { type CheckContract, type HeldState, heldStates } from "./check-report.ts";

type Expected = "yes" | "no" | "either";

interface StateExpectations {
  readonly traffic: Expected;
  readonly liveness: Expected;
}

/** A dead or frozen process must get no traffic. Restarting it is optional. */
const down: StateExpectations = { traffic: "no", liveness: "either" };
/** The node serves, but a changed certificate or a timeout may hide that from a client. */
const ambiguous: StateExpectations = { traffic: "either", liveness: "either" };

/** Expectations for the states other than lnd's own six, for which the traffic contract decides. */
const expectationsByState: { readonly [S in HeldState]?: StateExpectations } = {
  /** Looks like WAITING_TO_START. */
  migrating: { traffic: "no", liveness: "yes" },
  "nothing-listening": down,
  hanging: down,
  "stopped-leader": down,
  "tls-changed": ambiguous,
  garbage: down,
  slow: ambiguous,
};

/**
 * Returns the result that the contract expects of a probe in a state. A standby is healthy: it must
 * get no traffic, but restarting it would move it to the end of the election queue. A startup probe
 * only has to pass once the node serves. PROBE007 checks whether it allows enough time for that.
 */
export function getExpectedResult(
  role: ProbeRole,
  state: HeldState,
  contract: CheckContract,
): Expected {
  switch (role) {
    case "readiness":
    case "waiter":
      if (state === "syncing") return contract === "synced" ? "no" : "either";
      return (
        expectationsByState[state]?.traffic ??
        (getsTraffic(state, contract === "leader" ? contract : "serving") ? "yes" : "no")
      );
    case "liveness":
      return expectationsByState[state]?.liveness ?? "yes";
    case "startup":
      return state === "SERVER_ACTIVE" ? "yes" : "either";
  }
}

/** Returns the expected result for each state that the contract covers, in report order. */
export function getExpectedResults(role: ProbeRole, contract: CheckContract) {
  const states = heldStates.filter((state) => state !== "syncing" || contract === "synced");
  return states.map((state) => ({ state, expected: getExpectedResult(role, state, contract) }));
}
