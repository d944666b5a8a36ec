import type { Cluster, ServerProcess } from "@leaderlab/cluster-core/memory";
import type { ScenarioStep } from "./scenario.ts";

/**
 * Returns why a step has no effect on etcd, a member or Postgres, or undefined if it has an effect.
 * This check is needed because servers ignore impossible actions, whereas nodes reject them.
 */
export function explainNoOp(
  step: ScenarioStep,
  cluster: Cluster,
  isClient: (name: string) => boolean,
): string | undefined {
  const { start, restart, kill, terminate, stop, pause, resume } = step;
  const members = cluster.etcd.members.map(({ name }) => name);
  for (const name of ["etcd", "postgres", ...members]) {
    if (![start, kill, terminate, stop, pause, resume].includes(name) || isClient(name)) continue;
    const processes = (name === "etcd" && members.length > 0 ? members : [name]).map(
      (one) => cluster.process(one) as ServerProcess,
    );
    const running = processes.filter(({ isRunning }) => isRunning);
    const isUp = processes.every(({ isRunning, isTerminated }) => isRunning && !isTerminated);
    if (start === name && isUp) return `${name} was already running`;
    if (start === name || restart === name) continue;
    if ([kill, terminate, stop, pause].includes(name) && running.length === 0)
      return `${name} was already down`;
    if (pause === name && running.every(({ isPaused }) => isPaused))
      return `${name} was already paused`;
    if (resume === name && pause !== name && !running.some(({ isPaused }) => isPaused))
      return `${name} was not paused`;
  }
  return undefined;
}

/** Returns why the `admin` action of the step at `index` has no effect, although etcd accepts it. */
export function explainAdminNoOp(
  steps: readonly ScenarioStep[],
  index: number,
): string | undefined {
  if (steps[index]?.admin?.action !== "disableAuth") return undefined;
  const wasEnabled = steps.slice(0, index).some(({ admin }) => admin?.action === "enableAuth");
  return wasEnabled ? undefined : "authentication was never enabled";
}
