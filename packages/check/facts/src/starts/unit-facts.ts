import type { ServiceUnit, TruthTable } from "@leaderlab/check-model";
import type { SupervisorPlan, SupervisorResult } from "@leaderlab/check-orchestrators";
import { simulateSupervisor } from "../common/cached-simulations.ts";
import { type Abandonment, findAbandonment } from "./abandonment.ts";

/** A systemd unit, and what systemd did to two nodes that ran under it. */
export interface UnitFacts {
  readonly unit: ServiceUnit;
  readonly run: SupervisorResult;
  readonly abandonment: Abandonment;
}

/** Simulates a leader and a standby under a unit. */
export async function observeUnit(
  unit: ServiceUnit,
  tables: readonly TruthTable[],
): Promise<UnitFacts> {
  const { supervision, lndFlags } = unit;
  const afterStart = evaluateExecStartPost(unit, tables);
  const plan = { ...supervision, afterStart, lndFlags };
  return { unit, run: await simulateSupervisor(plan), abandonment: await findAbandonment(plan) };
}

function evaluateExecStartPost(
  { afterStart }: ServiceUnit,
  tables: readonly TruthTable[],
): SupervisorPlan["afterStart"] {
  const rows = tables
    .filter(({ probe }) => afterStart.includes(probe))
    .flatMap((table) => table.rows.filter(({ state }) => state === "WAITING_TO_START"));
  const failingRows = rows.filter(({ verdict }) => verdict === "no");
  if (failingRows.length === 0) return "pass";
  const isWaiting = failingRows.some(({ runs }) =>
    runs.some(({ outcome }) => outcome === "timeout"),
  );
  return isWaiting ? "wait" : "fail";
}
