import type { Lane, ScenarioVerdict, Survival, SurvivalAnswer } from "../../model/check-report.ts";
import type { ExplainedFault, PlannedCluster } from "../../model/cluster/judged-cluster.ts";
import type { PlayedCluster, PlayedScenario } from "../../model/cluster/played-cluster.ts";
import { spanWord } from "../../model/format.ts";
import type { Severity } from "../../model/rule.ts";

/** The scenarios as reports name them, and what each demands. */
const scenarios = {
  start: { name: "first start on Kubernetes", demand: "every pod is created, and one is ready" },
  update: { name: "new version on Kubernetes", demand: "every pod gets it" },
  standbyDrain: { name: "drain of a standby's machine", demand: "its pod is evicted" },
  leaderDrain: { name: "drain of the leader's machine", demand: "its pod is evicted" },
  failover: { name: "kill of the leader's pod", demand: "another pod serves and is ready" },
} as const;

/** What happened in each scenario, with the pods' lanes. */
export function verdictsOf(
  cluster: PlannedCluster,
  played: PlayedCluster,
  faults: readonly ExplainedFault[],
): readonly ScenarioVerdict[] {
  const parts: readonly (readonly [keyof typeof scenarios, PlayedScenario | undefined])[] = [
    ["start", played.start],
    ["update", played.update],
    ["standbyDrain", played.standbyDrain],
    ["leaderDrain", played.leaderDrain],
    ["failover", played.failover],
  ];
  return parts.flatMap(([key, part]) => {
    if (part === undefined || (key === "update" && !hasUpdates(cluster))) return [];
    const problem = problemOf(key, played, faults);
    const { name, demand } = scenarios[key];
    return [
      {
        scenario: name,
        subject: subjectOf(cluster),
        holds: problem === undefined,
        demands: [{ name: demand, holds: problem === undefined, detail: problem ?? "" }],
        measures: [{ name: "no node for clients", value: part.outageMs, unit: "ms" as const }],
        lanes: part.lanes.map((lane) => named(lane, cluster)),
      },
    ];
  });
}

/** The answers for the owner of a cluster: does it survive a failover, a new version, a drain? */
export function survivalOf(
  cluster: PlannedCluster,
  played: PlayedCluster,
  faults: readonly ExplainedFault[],
): Survival {
  const answer = (
    question: SurvivalAnswer["question"],
    part: PlayedScenario | undefined,
    ...keys: readonly (keyof typeof scenarios)[]
  ): SurvivalAnswer => {
    const problem = keys.flatMap((key) => problemOf(key, played, faults) ?? [])[0];
    if (problem !== undefined) return { question, holds: false, detail: problem };
    if (part === undefined) return { question, holds: false, detail: "there is only one node" };
    const warning = keys.flatMap((key) => messageOf(key, "warning", faults) ?? [])[0];
    const detail = warning ?? `clients have no node for ${spanWord(part.outageMs)}`;
    return { question, holds: true, detail };
  };
  return {
    subject: subjectOf(cluster),
    answers: [
      answer("failover", played.failover, "failover"),
      ...(hasUpdates(cluster) ? [answer("rollout", played.update, "start", "update")] : []),
      answer("drain", played.leaderDrain, "standbyDrain", "leaderDrain"),
    ],
  };
}

/** Nothing updates the pods of a ReplicaSet, or a pod without one. */
const hasUpdates = ({ workloads }: PlannedCluster) =>
  workloads.some(({ control }) => control.kind !== "plain");

const subjectOf = ({ workloads }: PlannedCluster) => workloads.map(({ name }) => name).join(", ");

/** Why a scenario failed; undefined when it went well, or no worse than a warning. */
function problemOf(
  key: keyof typeof scenarios,
  { start, failover }: PlayedCluster,
  faults: readonly ExplainedFault[],
): string | undefined {
  if (start.ready === 0) return "no pod ever became ready";
  if (key === "failover") {
    return failover?.isOver === false ? "no other pod became ready" : undefined;
  }
  return messageOf(key, "error", faults);
}

function messageOf(
  key: keyof typeof scenarios,
  severity: Severity,
  faults: readonly ExplainedFault[],
): string | undefined {
  return faults.find(
    ({ scenarios: names, finding }) =>
      names.some((name) => name === key) && finding.severity === severity,
  )?.finding.message;
}

/** `0/2 gets traffic` → `lnd-2 gets traffic`. */
function named(lane: Lane, { workloads }: PlannedCluster): Lane {
  const name = lane.name.replace(/^(\d+)\/(\d+)/, (_whole, owner, ordinal) => {
    const workload = workloads[Number(owner)]?.name ?? "";
    return `${workload.slice(workload.indexOf(" ") + 1)}-${ordinal}`;
  });
  return { ...lane, name };
}
