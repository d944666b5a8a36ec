import { type CheckReport, failsCheck, type Survival } from "../model/check-report.ts";

const detail = "clients also reach standbys, which cannot serve them";

/**
 * Withdraws the claim that a cluster survives if its standbys get traffic. The scenarios only measure
 * how long the leader gets none. Call it after silencing, because a user may accept that traffic.
 */
export function limitSurvivalsByTraffic(report: CheckReport): CheckReport {
  if (report.survivals === undefined) return report;
  const limit = (survival: Survival): Survival => {
    if (!reachesStandbys(survival, report)) return survival;
    const answers = survival.answers.map((answer) =>
      answer.holds ? { ...answer, holds: false, detail } : answer,
    );
    return { ...survival, answers };
  };
  return { ...report, survivals: report.survivals.map(limit) };
}

function reachesStandbys({ subject }: Survival, report: CheckReport): boolean {
  const { tables, findings, routes = [], survivals = [] } = report;
  const workloads = subject.split(", ");
  const isInCluster = (name: string) => workloads.includes(name.split(", ")[0] ?? "");
  const entry = routes.find((route) => isInCluster(route.subject))?.links[0]?.text ?? "";
  const isEntry = (service: string) =>
    survivals.length === 1 || `${entry} `.includes(`${service} `);
  // A pod is ready only if all of its containers are.
  const onStandby = tables
    .filter(({ probe, role }) => role === "readiness" && isInCluster(probe))
    .flatMap(({ rows }) => rows.filter(({ state }) => state === "WAITING_TO_START"));
  return (
    (onStandby.some(failsCheck) && onStandby.every(({ verdict }) => verdict !== "no")) ||
    findings.some(
      (finding) =>
        (finding.rule === "PROBE015" && isInCluster(finding.subject)) ||
        (finding.rule === "ROLLOUT006" && isEntry(finding.subject)),
    )
  );
}
