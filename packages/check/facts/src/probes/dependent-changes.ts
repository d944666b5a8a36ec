import type { DisruptionBudget, EvaluatedCluster, Workload } from "@leaderlab/check-model";
import { type ComposeFacts, listHealthDependents } from "../starts/compose-facts.ts";

/**
 * A correct readiness probe passes only on the leader, which blocks anything that waits for all
 * nodes. Returns a sentence to append to the advice, with the changes that this requires. It leaves
 * out those that another finding already reports, and may be empty.
 */
export function describeDependentChanges(
  owner: string,
  clusters: readonly EvaluatedCluster[],
  compose?: ComposeFacts,
): string {
  const steps = [
    ...clusters.flatMap((cluster) => listKubernetesSteps(owner, cluster)),
    ...(compose === undefined ? [] : listComposeSteps(owner, compose)),
  ];
  if (steps.length === 0) return "";
  return ` Then only the leader is ready, so also ${steps.join(", and ")}.`;
}

function listKubernetesSteps(
  owner: string,
  { cluster, rollouts, hangingDrains, traffic }: EvaluatedCluster,
): string[] {
  const workload = cluster.workloads.find(({ name }) => name === owner);
  if (workload === undefined || cluster.election !== "yes") return [];
  const isBlocked = rollouts.some(
    (item) =>
      item.createdPods < item.workload.replicas ||
      item.update === "stuck" ||
      item.update === "keeps leader",
  );
  const hidesStandbys = traffic.some(
    ({ service, reached, standbys }) => service.isHeadless && reached < standbys,
  );
  const budgets = hangingDrains.length > 0 ? [] : cluster.budgets.filter(needsReadyPods);
  return [
    ...(isBlocked ? [] : listRolloutSteps(workload)),
    ...budgets.map(({ name }) => `remove ${name}`),
    ...(hidesStandbys ? [] : cluster.services)
      .filter(({ isHeadless, publishesNotReady }) => isHeadless && !publishesNotReady)
      .map(({ name }) => `set publishNotReadyAddresses: true in ${name}`),
  ];
}

const needsReadyPods = ({ minAvailable, maxUnavailable }: DisruptionBudget) =>
  maxUnavailable !== "100%" && minAvailable !== 0 && minAvailable !== "0%";

function listRolloutSteps({ control, replicas }: Workload): string[] {
  const onDelete = "updateStrategy: {type: OnDelete}";
  const fields = `podManagementPolicy: Parallel and ${onDelete}`;
  if (control.kind === "plain") return [];
  if (control.kind === "Deployment") {
    if (replicas > 1) return [`use a StatefulSet with ${fields}`];
    return control.update === "Recreate" ? [] : ["set strategy: {type: Recreate}"];
  }
  if (control.isParallel) return control.update === "OnDelete" ? [] : [`set ${onDelete}`];
  return [`set ${fields}`];
}

function listComposeSteps(owner: string, { services, stalled }: ComposeFacts): string[] {
  const node = services.find(({ name }) => owner === `service ${name}`);
  const isBlocked = stalled.some(({ reason }) => reason !== "no healthcheck");
  if (node?.election !== "yes" || isBlocked) return [];
  return listHealthDependents(node, services).map(
    ({ name }) => `let ${name} depend on service_started instead of service_healthy`,
  );
}
