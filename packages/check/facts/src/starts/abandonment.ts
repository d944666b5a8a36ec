import { restartsAfterExit, type SupervisorPlan } from "@leaderlab/check-orchestrators";
import { simulateSupervisor } from "../common/cached-simulations.ts";

/**
 * Whether a supervisor leaves a node down after it has lost leadership. `before 0.22` means that the
 * files do not show lnd's release, and that only a release which then exits with 0 stays down.
 */
export type Abandonment = "yes" | "no" | "before 0.22";

const versionFlag = "--sim.version=";

/** Simulates an etcd outage under a supervisor. */
export async function findAbandonment(plan: SupervisorPlan): Promise<Abandonment> {
  const { lndFlags = [] } = plan;
  // A deposed leader exits with 1 instead if its database refuses it first.
  const restart = restartsAfterExit(plan, 1) ? plan.restart : "no";
  if ((await simulateSupervisor({ ...plan, restart })).abandonedNodes > 0) return "yes";
  const restartsEveryExit = plan.restart === "always" && !plan.exitCodes?.notRestarted.length;
  if (restartsEveryExit || lndFlags.some((flag) => flag.startsWith(versionFlag))) return "no";
  const older = await simulateSupervisor({
    ...plan,
    lndFlags: [...lndFlags, `${versionFlag}0.21`],
  });
  return older.abandonedNodes > 0 ? "before 0.22" : "no";
}
