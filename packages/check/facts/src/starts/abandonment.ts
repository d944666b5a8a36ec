import { toVersionFlags } from "@leaderlab/check-launch";
import { type AffectedReleases, previousRelease } from "@leaderlab/check-model";
import { restartsAfterExit, type SupervisorPlan } from "@leaderlab/check-orchestrators";
import { simulateSupervisor } from "../common/cached-simulations.ts";

/**
 * Whether a supervisor leaves a node down after it has lost leadership. If the node's release is not
 * known, that can depend on it, because 0.22 changed lnd's exit codes.
 */
export type Abandonment = "yes" | "no" | AffectedReleases;

/** Simulates an etcd outage under a supervisor. */
export async function findAbandonment(plan: SupervisorPlan): Promise<Abandonment> {
  const { lndFlags = [] } = plan;
  // A deposed leader exits with 1 instead if its database refuses it first.
  const restart = restartsAfterExit(plan, 1) ? plan.restart : "no";
  const isAbandoned = async (flags: readonly string[]) =>
    (await simulateSupervisor({ ...plan, restart, lndFlags: flags })).abandonedNodes > 0;
  const staysDown = await isAbandoned(lndFlags);
  const treatsExitsAlike = restart !== "on-failure" && !hasExitCodes(plan);
  const hasRelease = lndFlags.some((flag) => flag.startsWith("--sim.version="));
  const staysDownBefore =
    hasRelease || treatsExitsAlike
      ? staysDown
      : await isAbandoned([...lndFlags, ...toVersionFlags(previousRelease)]);
  if (staysDown) return staysDownBefore ? "yes" : "since 0.22";
  return staysDownBefore ? "before 0.22" : "no";
}

const hasExitCodes = ({ exitCodes }: SupervisorPlan) =>
  Object.values(exitCodes ?? {}).flat().length > 0;
