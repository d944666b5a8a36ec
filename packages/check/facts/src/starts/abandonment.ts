import { toVersionFlags } from "@leaderlab/check-launch";
import { type AffectedReleases, previousRelease } from "@leaderlab/check-model/release";
import { restartsAfterExit, type SupervisorPlan } from "@leaderlab/check-orchestrators";
import { simulateSupervisor } from "../common/cached-simulations.ts";

/**
 * Whether a supervisor leaves a node down after it has lost leadership. If the node's release is not
 * known, that can depend on it, because 0.22 changed lnd's exit codes.
 */
export type Abandonment = "yes" | "no" | AffectedReleases;

const neverRestart = {
  restart: "no",
  exitCodes: { clean: [], restarted: [], notRestarted: [] },
} as const;

/** Simulates an etcd outage under a supervisor. */
export async function findAbandonment(plan: SupervisorPlan): Promise<Abandonment> {
  const { lndFlags = [] } = plan;
  // A deposed leader exits with 1 instead if its database refuses it first.
  const policy: SupervisorPlan = restartsAfterExit(plan, 1) ? plan : { ...plan, ...neverRestart };
  const isAbandoned = async (flags: readonly string[]) =>
    (await simulateSupervisor({ ...policy, lndFlags: flags })).abandonedNodes > 0;
  const staysDown = await isAbandoned(lndFlags);
  const treatsExitsAlike = policy.restart !== "on-failure" && !hasExitCodes(policy);
  const hasRelease = lndFlags.some((flag) => flag.startsWith("--sim.version="));
  const staysDownBefore =
    hasRelease || treatsExitsAlike
      ? staysDown
      : await isAbandoned([...lndFlags, ...toVersionFlags(previousRelease)]);
  if (staysDown) return staysDownBefore ? "yes" : "since 0.22";
  return staysDownBefore ? "before 0.22" : "no";
}

/** Returns whether a supervisor restarts lnd after a failure, but not after exit code 0. */
export const ignoresCleanExit = (plan: Pick<SupervisorPlan, "restart" | "exitCodes">) =>
  restartsAfterExit(plan, 1) && !restartsAfterExit(plan, 0);

const hasExitCodes = ({ exitCodes }: SupervisorPlan) =>
  Object.values(exitCodes ?? {}).flat().length > 0;
