import { type ClusterPlan, type PlannedBudget, resolvePodCount } from "@leaderlab/check-model";
import type { Pod } from "./pod.ts";

/**
 * Returns whether the eviction API would delete a pod now. A pod that two budgets select is never
 * evicted. Mirrors: kubernetes registry/core/pod/storage/eviction.go, controller/disruption.
 */
export function mayEvict(
  pod: Pod,
  { budgets, workloads }: Pick<ClusterPlan, "budgets" | "workloads">,
  pods: readonly Pod[],
): boolean {
  const matchingBudgets = budgets.filter((budget) => budget.workloads.includes(pod.owner));
  const [budget, secondBudget] = matchingBudgets;
  if (budget === undefined) return true;
  if (secondBudget !== undefined) return false;
  const expectedCount = budget.workloads.reduce(
    (sum, index) => sum + (workloads[index]?.replicas ?? 0),
    0,
  );
  const currentHealthy = pods.filter(
    ({ owner, readySinceMs }) => budget.workloads.includes(owner) && readySinceMs !== undefined,
  ).length;
  const desiredHealthy = getDesiredHealthy(budget, expectedCount);
  const isReady = pod.readySinceMs !== undefined;
  const isBudgetMet = currentHealthy >= desiredHealthy && desiredHealthy > 0;
  // Evicting a pod that is not ready leaves the number of healthy pods as it is.
  const mayEvictUnready = budget.evictsUnready || isBudgetMet;
  if (!isReady && mayEvictUnready) return true;
  return currentHealthy - desiredHealthy > 0;
}

function getDesiredHealthy(
  { minAvailable, maxUnavailable }: PlannedBudget,
  expectedCount: number,
): number {
  if (maxUnavailable !== undefined) {
    return Math.max(0, expectedCount - resolvePodCount(maxUnavailable, expectedCount, "up"));
  }
  return resolvePodCount(minAvailable ?? 1, expectedCount, "up");
}
