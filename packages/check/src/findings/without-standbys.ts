import { type HeldState, lndStates } from "../model/check-report.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { detectWorkloadElection, routesToLeader } from "../model/deployment/election.ts";
import type { ProbedContainer } from "../model/deployment/probe.ts";
import type { KubernetesObjects } from "../model/deployment/workload.ts";
import type { Linted } from "../model/file-kind.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleId } from "../model/rule-id.ts";

/** Rules about what a probe says of a standby, for traffic and for restarts. */
const trafficRules: readonly RuleId[] = ["PROBE002", "PROBE013"];
const standbyRules: readonly RuleId[] = [...trafficRules, "PROBE006", "PROBE007", "PROBE016"];

/**
 * Leaves out what does not apply to a node without an election, and to standbys that should be ready. The former is a
 * standby only while it starts, and no other node could take its clients.
 */
export function withoutStandbys(
  linted: Linted,
  { containers }: Deployment,
  objects: KubernetesObjects | undefined,
): Linted {
  const standbysOf = (subject: string): ProbedContainer["standbys"] => {
    const container = containers.find(
      ({ name, probes }) => name === subject || probes.some(({ probe }) => probe.name === subject),
    );
    return container?.standbys ?? (objects && standbysIn(objects, subject));
  };
  return {
    ...linted,
    findings: linted.findings.filter((one) => !isNeedless(one, standbysOf(one.subject))),
    containers: linted.containers.map((container) => {
      const standbys = standbysOf(container.name);
      return standbys === undefined ? container : { ...container, standbys };
    }),
    tables: (linted.tables ?? []).map((table) => {
      const standbys = standbysOf(table.probe);
      if (standbys === undefined || (standbys === "ready" && table.role !== "readiness")) {
        return table;
      }
      const mayPass = standbys === "none" ? isThere : isUp;
      const rows = table.rows.map((row) =>
        row.expected === "no" && mayPass(row.state) ? { ...row, expected: "either" as const } : row,
      );
      return { ...table, rows };
    }),
  };
}

function standbysIn(objects: KubernetesObjects, subject: string): ProbedContainer["standbys"] {
  const workload = objects.workloads.find(({ name }) => subject.startsWith(`${name}, `));
  if (workload === undefined) return undefined;
  if (detectWorkloadElection(workload, objects) === "no") return "none";
  return routesToLeader(workload, objects) ? "ready" : undefined;
}

function isNeedless({ rule, severity }: Finding, standbys: ProbedContainer["standbys"]): boolean {
  if (standbys === "ready") return trafficRules.includes(rule);
  // getinfo is a good check of a single node, too.
  const isFine = standbyRules.includes(rule) || (rule === "PROBE010" && severity !== "error");
  return standbys === "none" && isFine;
}

const isThere = (state: HeldState) => state !== "nothing-listening";
const isUp = (state: HeldState) => state === "migrating" || lndStates.some((one) => one === state);
