import {
  type CheckReport,
  failsCheck,
  outcomeOf,
  type SubjectTree,
  type Survival,
} from "@leaderlab/check-model";
import { standbyTraffic } from "../rules/advice.ts";
import { rulesById } from "../rules/rules-by-id.ts";

/**
 * Marks a cluster as not surviving if it has an error that the scenarios cannot show, because they
 * only measure how long the leader gets no traffic. Call it after silencing, so that an error which
 * the user has accepted does not count.
 */
export function limitSurvivals(report: CheckReport, subjects: SubjectTree): CheckReport {
  if (report.survivals === undefined) return report;
  const limit = (survival: Survival): Survival => {
    const detail = findConsequence(survival, report, subjects);
    if (detail === undefined) return survival;
    const answers = survival.answers.map((answer) =>
      answer.holds || answer.isUnknown
        ? { question: answer.question, holds: false, detail }
        : answer,
    );
    return { ...survival, answers };
  };
  return { ...report, survivals: report.survivals.map(limit) };
}

/** Marks the failed answers as tolerated if no report fails, so that none is shown as a failure. */
export function tolerateSurvivals(reports: readonly CheckReport[]): readonly CheckReport[] {
  if (reports.some((report) => outcomeOf(report) === "broken")) return reports;
  const tolerate = ({ subject, answers }: Survival): Survival => ({
    subject,
    answers: answers.map((answer) =>
      answer.holds || answer.isUnknown ? answer : { ...answer, isTolerated: true },
    ),
  });
  return reports.map((report) =>
    report.survivals ? { ...report, survivals: report.survivals.map(tolerate) } : report,
  );
}

function findConsequence(
  { subject }: Survival,
  report: CheckReport,
  subjects: SubjectTree,
): string | undefined {
  const { tables, findings, routes = [], survivals = [] } = report;
  const isInCluster = (name: string) =>
    subjects.listOwners(subject).includes(subjects.listOwners(name)[0] ?? name);
  const entryLink = routes.find((route) => isInCluster(route.subject))?.links[0]?.text ?? "";
  // With several clusters, a Service counts only for the one whose entry link mentions it.
  const isEntry = (name: string) =>
    subjects.isService(name) && (survivals.length === 1 || `${entryLink} `.includes(`${name} `));
  // A pod is ready only if all of its containers are.
  const onStandby = tables
    .filter(({ probe, role }) => role === "readiness" && isInCluster(probe))
    .flatMap(({ rows }) => rows.filter(({ state }) => state === "WAITING_TO_START"));
  const areStandbysReady =
    onStandby.some(failsCheck) && onStandby.every(({ verdict }) => verdict !== "no");
  if (areStandbysReady) return standbyTraffic;
  return findings
    .filter(
      (item) => item.severity === "error" && (isInCluster(item.subject) || isEntry(item.subject)),
    )
    .map(({ rule }) => rulesById[rule].survivalDetail)
    .find(Boolean);
}
