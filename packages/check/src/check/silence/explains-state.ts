import {
  type HeldState,
  lndStates,
  type StateVerdict,
  type TruthTable,
} from "../../model/check-report.ts";
import type { Finding } from "../../model/finding.ts";

/** The states in which lnd answers a query for its state. */
const responsiveStates: readonly HeldState[] = [...lndStates, "migrating", "syncing"];
const startingStates: readonly HeldState[] = ["NON_EXISTING", "LOCKED", "UNLOCKED", "RPC_ACTIVE"];

/** Returns whether a finding about a probe accounts for the probe's wrong result in one state. */
export function explainsState(
  { rule, severity }: Finding,
  { state, expected, verdict, runs }: StateVerdict,
  { role, rows }: TruthTable,
): boolean {
  const shouldPass = expected === "yes";
  switch (rule) {
    case "PROBE001":
    case "PROBE011":
    case "PROBE018":
    case "PROBE020":
    case "ROUTE002":
      return shouldPass;
    case "PROBE002":
    case "PROBE013":
    case "PROBE022":
      // These probes pass whenever the port is open. Only a wait can also pass while it is closed, by
      // running out of retries.
      return !shouldPass && (role === "waiter" || state !== "nothing-listening");
    case "PROBE005":
      return state === "UNLOCKED";
    case "PROBE006":
    case "PROBE023":
      return shouldPass && state !== "SERVER_ACTIVE" && state !== "syncing";
    case "PROBE008":
      return rows.some((row) => row.verdict === "mixed") ? verdict === "mixed" : shouldPass;
    case "PROBE009":
      return shouldPass && runs.some(({ outcome }) => outcome === "timeout");
    case "PROBE010":
      if (severity === "error") return shouldPass;
      return shouldPass ? startingStates.includes(state) : state === "RPC_ACTIVE";
    case "PROBE012":
      return !shouldPass && startingStates.includes(state);
    case "PROBE014":
      return state === "RPC_ACTIVE" || (shouldPass && !startingStates.includes(state));
    case "PROBE019":
      return state === "syncing";
    case "PROBE021":
      return !shouldPass && !responsiveStates.includes(state);
    case "START001":
      // The command did not run as its author intended, so any state may be wrong.
      return true;
    default:
      return false;
  }
}
