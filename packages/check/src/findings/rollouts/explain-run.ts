import type { ClusterPlan } from "../../model/cluster/cluster-plan.ts";
import type { ClusterResult } from "../../model/cluster/cluster-result.ts";
import type {
  PlannedCluster,
  ScenarioFinding,
  ScenarioName,
} from "../../model/cluster/evaluated-cluster.ts";
import { getStaleKeySeconds } from "../../model/cluster/session-ttl.ts";
import { clientServices } from "../../model/deployment/election.ts";
import type {
  FieldValues,
  KubernetesObject,
  KubernetesObjects,
  Workload,
} from "../../model/deployment/workload.ts";
import type { Finding } from "../../model/finding.ts";
import { formatDuration } from "../../model/format.ts";
import { createFinding } from "../rules/create-finding.ts";
import type { rolloutRules } from "./rollout-rules.ts";

/**
 * A graceful failover takes seconds. An outage longer than this means that a lease had to expire.
 */
const outageMs = 45_000;

/**
 * Converts the problems seen in a simulation into findings. If no pod became ready, the probe rules
 * report the cause.
 */
export function explainRun(
  cluster: PlannedCluster,
  result: ClusterResult,
  objects: KubernetesObjects,
): readonly ScenarioFinding[] {
  if (result.start.ready === 0) return [];
  const traffic = trafficFindings(cluster, result, objects);
  const hasNoProbe = traffic.some(({ finding }) => finding.rule === "PROBE015");
  // Adding the missing readiness probe changes how pods are replaced, so rollout findings would be
  // premature.
  if (cluster.election !== "yes" || hasNoProbe) return traffic;
  return [
    ...cluster.workloads.flatMap((workload, index) => [
      ...startFindings(workload, result.start.created[index] ?? 0),
      ...updateFindings(cluster, workload, index, result),
    ]),
    ...drainFindings(cluster, result),
    ...traffic,
  ];
}

function startFindings(workload: Workload, created: number): readonly ScenarioFinding[] {
  const { replicas } = workload;
  if (created >= replicas) return [];
  const message = `only ${created} of ${replicas} pods are ever created: each waits until the one before it is ready, and a standby never is`;
  return [
    createScenarioFinding("start", "ROLLOUT001", workload, message, {
      edits: workload.write(parallelFields(workload)),
    }),
  ];
}

function updateFindings(
  { workloads, plan }: PlannedCluster,
  workload: Workload,
  index: number,
  { update }: ClusterResult,
): readonly ScenarioFinding[] {
  const { outdatedPods, outdatedStandbys } = update.workloads[index] ?? {
    outdatedPods: 0,
    outdatedStandbys: 0,
  };
  const { replicas, control } = workload;
  if (control.kind === "plain") return [];
  if (outdatedStandbys > 0 || (outdatedPods > 0 && outdatedPods === replicas)) {
    const pods = replicas === 1 ? "its pod keeps" : `${outdatedPods} of ${replicas} pods keep`;
    const message = `a rolling update never finishes: ${pods} the old version, because a new pod is not ready before it leads`;
    // The leader can be in any of the workloads, so the fix applies to all of them.
    const edits = workloads.flatMap((item) => item.write(unblockRolloutFields(item)));
    const advice = control.kind === "Deployment" ? deploymentAdvice(replicas) : statefulSetAdvice;
    return [createScenarioFinding("update", "ROLLOUT002", workload, message, { edits, advice })];
  }
  const nodes = plan.workloads.reduce((sum, item) => sum + item.replicas, 0);
  const unreadyPods = control.update === "OnDelete" ? 0 : nodes - update.ready;
  const note = `${unreadyPods} of ${nodes} pods are not ready after an update, so tools that wait for all of them time out`;
  const notes =
    unreadyPods === 0 ? [] : [createScenarioFinding("update", "ROLLOUT008", workload, note)];
  if (outdatedPods > 0) {
    const message =
      "a rolling update replaces every standby, but the leader's pod keeps the old version until it is deleted";
    return [createScenarioFinding("update", "ROLLOUT003", workload, message), ...notes];
  }
  // Deleting pods manually is slow enough to avoid an outage. Other rules cover probes that restart
  // standbys.
  const isPaced = control.update === "OnDelete" && !update.replacedAllAtOnce;
  if (update.outageMs <= outageMs || replicas === 1 || isPaced) return notes;
  return [outageFinding(plan, workload, update), ...notes];
}

function outageFinding(
  plan: ClusterPlan,
  workload: Workload,
  update: ClusterResult["update"],
): ScenarioFinding {
  const { control } = workload;
  const outage = formatDuration(update.outageMs);
  if (!update.replacedAllAtOnce) {
    const message = `during an update no node serves for ${outage}: the pods are replaced faster than the sessions of stopped standbys expire`;
    const minReadySeconds = getStaleKeySeconds(plan);
    const edits =
      workload.minReadyMs < minReadySeconds * 1000 ? workload.write({ minReadySeconds }) : [];
    return createScenarioFinding("update", "ROLLOUT004", workload, message, {
      severity: "note",
      edits,
    });
  }
  const message = `an update replaces all pods at once, and no node serves for ${outage}`;
  // Recreate is expected to cause an outage, but a rolling update is not.
  const isRolling = control.kind === "StatefulSet" && control.update === "RollingUpdate";
  if (!isRolling) return createScenarioFinding("update", "ROLLOUT004", workload, message);
  const edits = workload.write(parallelFields(workload));
  return createScenarioFinding("update", "ROLLOUT004", workload, message, {
    severity: "error",
    edits,
  });
}

function drainFindings(
  { budgets }: PlannedCluster,
  result: ClusterResult,
): readonly ScenarioFinding[] {
  const hangingDrains = (["standbyDrain", "leaderDrain"] as const).filter(
    (name) => result[name]?.outcome === "hangs",
  );
  const [first, second] = hangingDrains;
  const [budget] = budgets;
  if (first === undefined || budget === undefined) return [];
  const machine =
    second !== undefined
      ? "any machine that runs lnd"
      : first === "leaderDrain"
        ? "the leader's machine"
        : "a standby's machine";
  const message = `kubectl drain never finishes on ${machine}: the budget counts ready pods, and only the leader is ready`;
  const field =
    budget.maxUnavailable === undefined ? { minAvailable: 0 } : { maxUnavailable: "100%" };
  return [
    createScenarioFinding(hangingDrains, "ROLLOUT005", budget, message, {
      edits: budget.write(field),
    }),
  ];
}

function trafficFindings(
  { workloads, services }: PlannedCluster,
  { start }: ClusterResult,
  objects: KubernetesObjects,
): readonly ScenarioFinding[] {
  return services.flatMap((service, index) => {
    const { standbys, reached } = start.services[index] ?? { standbys: 0, reached: 0 };
    if (service.isHeadless) {
      if (reached === standbys) return [];
      const message = `${standbys - reached} standbys have no DNS name, so a proxy that knows the nodes by name cannot find the next leader`;
      const edits = service.write({ publishNotReadyAddresses: true });
      return [createScenarioFinding("traffic", "ROLLOUT007", service, message, { edits })];
    }
    if (reached === 0) return [];
    if (service.publishesNotReady) {
      const message = "it sends clients to standbys too, regardless of their readiness probes";
      const edits = service.write({ publishNotReadyAddresses: false });
      return [createScenarioFinding("traffic", "ROLLOUT006", service, message, { edits })];
    }
    return workloads
      .filter((item) => clientServices(item, objects).includes(service) && !hasReadiness(item))
      .map(({ container: { name: subject, position, probe } }) => {
        const message = `${service.name} sends traffic to every node, standbys too: there is no readiness probe to identify the leader`;
        const finding = createFinding("PROBE015", { message, subject, position, edits: [probe] });
        return { scenarios: ["traffic" as const], finding };
      });
  });
}

const hasReadiness = ({ containers }: Workload) =>
  containers.some(({ probes, proxied }) =>
    [...probes.map(({ probe }) => probe), ...proxied].some(({ role }) => role === "readiness"),
  );

const statefulSetAdvice =
  "Set podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}. Then delete the standbys' pods, and the leader's one session TTL later.";

const deploymentAdvice = (replicas: number) =>
  replicas === 1
    ? "Set strategy: {type: Recreate}."
    : "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}.";

/** Returns the fields that stop a StatefulSet's pods from waiting for each other. */
function parallelFields({ control }: Workload): FieldValues {
  if (control.kind !== "StatefulSet") return {};
  return {
    ...(!control.isParallel && { podManagementPolicy: "Parallel" }),
    ...(control.update !== "OnDelete" && { updateStrategy: { type: "OnDelete" } }),
  };
}

/** Returns the fields that let a rollout finish. A Deployment of several pods has none. */
function unblockRolloutFields(workload: Workload): FieldValues {
  const { control, replicas } = workload;
  if (control.kind !== "Deployment") return parallelFields(workload);
  return replicas === 1 ? { strategy: { type: "Recreate" } } : {};
}

function createScenarioFinding(
  scenarios: ScenarioName | readonly ScenarioName[],
  rule: keyof typeof rolloutRules,
  { name: subject, position }: KubernetesObject,
  message: string,
  overrides: Pick<Partial<Finding>, "severity" | "edits" | "advice"> = {},
): ScenarioFinding {
  const finding = createFinding(rule, { message, subject, position, ...overrides });
  return { scenarios: [scenarios].flat(), finding };
}
