import type { StateVerdict } from "../model/check-report.ts";
import { type HeldState, lndStates } from "../model/check-report.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { routesToLeader } from "../model/deployment/election.ts";
import type { ProbedContainer } from "../model/deployment/probe.ts";
import type { KubernetesObjects } from "../model/deployment/workload.ts";
import type { Linted } from "../model/file-kind.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleId } from "../model/rule-id.ts";

/** Rules about a probe's result on a standby. */
const trafficRules: readonly RuleId[] = ["PROBE002", "PROBE013"];
const standbyRules: readonly RuleId[] = [...trafficRules, "PROBE006", "PROBE007", "PROBE016"];

/**
 * Drops the findings about standbys where they do not apply: for a node without an election, which
 * has no standbys, and for pods whose standbys are meant to be ready because a proxy routes to the
 * leader.
 */
export function relaxStandbyRules(
  linted: Linted,
  { containers }: Deployment,
  objects: KubernetesObjects | undefined,
): Linted {
  const findStandbys = (subject: string): ProbedContainer["standbys"] => {
    const container = containers.find(
      ({ name, probes }) => name === subject || probes.some(({ probe }) => probe.name === subject),
    );
    return container?.standbys ?? (objects && detectStandbys(objects, subject));
  };
  return {
    ...linted,
    findings: linted.findings.filter((item) => !isIrrelevant(item, findStandbys(item.subject))),
    containers: linted.containers.map((container) => {
      const standbys = findStandbys(container.name);
      return standbys === undefined ? container : { ...container, standbys };
    }),
    tables: (linted.tables ?? []).map((table) => {
      const standbys = findStandbys(table.probe);
      if (standbys === undefined || (standbys === "ready" && table.role !== "readiness")) {
        return table;
      }
      // A single node may be in any state on its way up. PROBE022 and PROBE023 warn about those.
      const isOpen = ({ state, expected }: StateVerdict) =>
        standbys === "none"
          ? state !== "nothing-listening" && state !== "SERVER_ACTIVE" && state !== "syncing"
          : expected === "no" && isUp(state);
      const rows = table.rows.map((row) =>
        isOpen(row) ? { ...row, expected: "either" as const } : row,
      );
      return { ...table, rows };
    }),
  };
}

function detectStandbys(objects: KubernetesObjects, subject: string): ProbedContainer["standbys"] {
  const workload = objects.workloads.find(({ name }) => subject.startsWith(`${name}, `));
  if (workload === undefined) return undefined;

  return routesToLeader(workload, objects) ? "ready" : undefined;
}

function isIrrelevant({ rule, severity }: Finding, standbys: ProbedContainer["standbys"]): boolean {
  if (standbys === "ready") return trafficRules.includes(rule);
  // Without an election, getinfo is a reasonable probe too.
  const isAcceptable = standbyRules.includes(rule) || (rule === "PROBE010" && severity !== "error");
  return standbys === "none" && isAcceptable;
}

const isUp = (state: HeldState) =>
  state === "migrating" || lndStates.some((item) => item === state);
