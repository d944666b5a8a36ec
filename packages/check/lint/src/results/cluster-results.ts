import type { Facts } from "@leaderlab/check-facts";
import {
  type ClusterResult,
  classifyImpact,
  type Deployment,
  detectWorkloadElection,
  formatClusterSubject,
  formatSample,
  type JointFacts,
  type Lane,
  maxClusterNodes,
  type Notice,
  outageMeasure,
  type PlannedCluster,
  type Requirement,
  type ScenarioResult,
  type ScenarioVerdict,
  type Severity,
  type Survival,
  type SurvivalAnswer,
  type Workload,
} from "@leaderlab/check-model";
import type { Violation } from "../rules/rule.ts";

/** Each scenario's display name, and the id and text of its requirement. */
const scenarios = {
  start: {
    name: "first start on Kubernetes",
    id: "pods-start",
    requirement: "every pod is created, and one is ready",
  },
  update: {
    name: "new version on Kubernetes",
    id: "pods-update",
    requirement: "every pod gets it",
  },
  standbyDrain: {
    name: "drain of a standby's machine",
    id: "pod-eviction",
    requirement: "its pod is evicted",
  },
  leaderDrain: {
    name: "drain of the leader's machine",
    id: "pod-eviction",
    requirement: "its pod is evicted",
  },
  poolDrain: {
    name: "drain of one machine after another",
    id: "pod-eviction",
    requirement: "every pod is evicted, and then one is ready",
  },
  crash: {
    name: "crash of the leader's lnd",
    id: "pod-failover",
    requirement: "another pod serves and is ready",
  },
  failover: {
    name: "kill of the leader's pod",
    id: "pod-failover",
    requirement: "another pod serves and is ready",
  },
} as const;
type ScenarioKey = keyof typeof scenarios;
/** Returns the scenarios of the file's Kubernetes clusters, and what each would survive on a sound route. */
export function describeClusters(
  { deployment, joint, clusters }: Facts,
  violations: readonly Violation[],
) {
  const { workloads = [], services = [], budgets = [] } = deployment.kubernetes ?? {};
  // A Service or disruption budget in its own file counts as checked along with the pods it selects.
  const isPartOfDeployment =
    joint.objects !== deployment.kubernetes && joint.objects.workloads.length > 0;
  const supportingObjects = isPartOfDeployment ? services.length + budgets.length : 0;
  const proxiedProbes = workloads.flatMap(({ containers }) =>
    containers.flatMap(({ proxied }) => proxied),
  );
  const elected = clusters.filter(({ cluster }) => cluster.election === "yes");
  const listViolations = (cluster: PlannedCluster) =>
    violations.filter(({ input }) => input.kind === "cluster" && input.cluster === cluster);
  const unmodelled = elected
    .flatMap(({ cluster }) => [...cluster.workloads, ...cluster.services])
    .flatMap((item) => item.unmodelled ?? []);
  return {
    judged: clusters.length + supportingObjects + proxiedProbes.length,
    notices: unmodelled.filter(({ isUnjudged }) => !isUnjudged),
    unjudged: [
      ...findUnsimulatedClusters(deployment, joint),
      ...unmodelled.filter(({ isUnjudged }) => isUnjudged),
    ],
    scenarios: elected.flatMap(({ cluster, run }) =>
      buildVerdicts(cluster, run, listViolations(cluster)),
    ),
    survivals: elected.map(({ cluster, run }) =>
      summarizeSurvival(cluster, run, listViolations(cluster)),
    ),
  };
}

/** Returns a notice for each lnd workload that is too large to simulate. */
function findUnsimulatedClusters(
  { kubernetes }: Deployment,
  { objects }: JointFacts,
): readonly Notice[] {
  const listElected = (workloads: readonly Workload[] = []) =>
    workloads.filter((workload) => detectWorkloadElection(workload) === "yes");
  const getKey = ({ lndNodes }: Workload) => lndNodes[0]?.effective?.electionKey;
  const elections = Map.groupBy(listElected(objects.workloads), getKey);
  // Workloads with the same name are one workload in several environments.
  const countNodes = (workload: Workload) => {
    const members = [...(elections.get(getKey(workload)) ?? []), workload];
    const replicasByName = new Map(members.map(({ name, replicas }) => [name, replicas]));
    return [...replicasByName.values()].reduce((sum, replicas) => sum + replicas, 0);
  };
  return listElected(kubernetes?.workloads)
    .filter((workload) => countNodes(workload) > maxClusterNodes)
    .map(({ name, position }) => ({
      message: `the cluster of ${name} has more than ${maxClusterNodes} nodes, so its rollouts are not simulated: check a copy with fewer replicas`,
      position,
    }));
}

export function buildVerdicts(
  cluster: PlannedCluster,
  result: ClusterResult,
  violations: readonly Violation[],
): readonly ScenarioVerdict[] {
  const keys = Object.keys(scenarios) as ScenarioKey[];
  return keys.flatMap((key) => {
    const scenarioResult = result[key];
    if (scenarioResult === undefined || (key === "update" && !hasUpdates(cluster))) return [];
    const problem = findProblem(key, result, violations);
    const { name, id, requirement } = scenarios[key];
    return [
      {
        scenario: name,
        subject: describeCluster(cluster),
        holds: problem === undefined,
        demands: [{ id, name: requirement, holds: problem === undefined, detail: "", ...problem }],
        measures: [{ name: outageMeasure, value: scenarioResult.outageMs, unit: "ms" as const }],
        lanes: scenarioResult.lanes.map((lane) => withPodName(lane, cluster)),
      },
    ];
  });
}

/** Summarizes whether a cluster survives a failover, a rollout and a drain. */
export function summarizeSurvival(
  cluster: PlannedCluster,
  result: ClusterResult,
  violations: readonly Violation[],
): Survival {
  const summarize = (
    question: SurvivalAnswer["question"],
    scenarioResult: ScenarioResult | undefined,
    ...keys: readonly ScenarioKey[]
  ): SurvivalAnswer => {
    const problem = keys.flatMap((key) => findProblem(key, result, violations) ?? [])[0];
    if (problem !== undefined) return { question, holds: false, detail: problem.detail };
    if (scenarioResult === undefined)
      return { question, holds: false, detail: "there is only one node" };
    const warning = keys.flatMap(
      (key) => findViolation(key, "warning", violations)?.message ?? [],
    )[0];
    const outage = formatSample(scenarioResult.outageMs);
    const detail =
      warning ??
      `clients have no node for ${outage}${describeWorstCase(question, result)} (one run)`;
    return { question, holds: true, detail };
  };
  return {
    subject: describeCluster(cluster),
    answers: [
      summarize("failover", result.crash ?? result.failover, "crash", "failover"),
      ...(hasUpdates(cluster) ? [summarize("rollout", result.update, "start", "update")] : []),
      summarize("drain", result.leaderDrain, "standbyDrain", "leaderDrain", "poolDrain"),
    ],
  };
}

function describeWorstCase(
  question: SurvivalAnswer["question"],
  { crash, failover, leaderDrain, poolDrain }: ClusterResult,
): string {
  if (question === "drain" && poolDrain !== undefined) {
    const singleMs = leaderDrain?.outageMs ?? 0;
    const longest = formatSample(Math.max(poolDrain.outageMs, singleMs));
    const outage = longest === formatSample(singleMs) ? "even" : `or ${longest}`;
    return `, ${outage} if all machines are drained in a row`;
  }
  if (question === "failover" && crash !== undefined && failover !== undefined)
    return ` after a crash, or ${formatSample(failover.outageMs)} if its machine is lost`;
  return "";
}

/** Pods of a bare ReplicaSet and standalone pods are never updated. */
const hasUpdates = ({ workloads }: PlannedCluster) =>
  workloads.some(({ control }) => control.kind !== "plain");

const describeCluster = ({ workloads }: PlannedCluster) =>
  formatClusterSubject(workloads.map(({ name }) => name));

/** Returns why a scenario failed, or undefined if it passed or only had warnings. */
function findProblem(
  key: ScenarioKey,
  result: ClusterResult,
  violations: readonly Violation[],
): Pick<Requirement, "detail" | "rule"> | undefined {
  const { start, poolDrain } = result;
  if (start.ready === 0) return { detail: "no pod ever became ready" };
  if (key === "failover" || key === "crash") {
    return result[key]?.hasRecovered === false
      ? { detail: "no other pod became ready" }
      : undefined;
  }
  if (key === "poolDrain" && poolDrain?.hasRecovered === false)
    return { detail: "the cluster does not recover if all machines are drained in a row" };
  const error = findViolation(key, "error", violations);
  return error && { detail: error.message, rule: error.rule.id };
}

function findViolation(
  key: ScenarioKey,
  severity: Severity,
  violations: readonly Violation[],
): Violation | undefined {
  return violations.find(
    (violation) =>
      classifyImpact(violation.impact) === severity &&
      violation.scenarios?.some((name) => name === key),
  );
}

/** Puts the pod's name into a lane's name: `0/2 gets traffic` becomes `lnd-2 gets traffic`. */
function withPodName(lane: Lane, { workloads }: PlannedCluster): Lane {
  const name = lane.name.replace(/^(\d+)\/(\d+)/, (_whole, owner, ordinal) => {
    const workload = workloads[Number(owner)]?.name ?? "";
    return `${workload.slice(workload.indexOf(" ") + 1)}-${ordinal}`;
  });
  return { ...lane, name };
}
