import { type CheckReport, outcomeOf } from "@leaderlab/check-model";
import { conclusionOf, exitCodes, overallOutcome } from "./conclusion.ts";
import { casesOf } from "./report-case.ts";
import type { ReportFormat } from "./report-format.ts";
import { listSilenced } from "./silenced.ts";

/** Incremented when a field is removed or changes its meaning, but not when one is added. */
const jsonSchemaVersion = 1;

/** Maps outcomes to the `status` values that all leaderlab commands share. */
const statuses = { holds: "pass", broken: "fail", "could-not-run": "inconclusive" } as const;

/** Formats reports as JSON, each with its outcome, conclusion and cases. */
export const formatJson: ReportFormat = (reports, { version }) => {
  const outcome = overallOutcome(reports);
  const document = {
    version: jsonSchemaVersion,
    status: statuses[outcome],
    schemaVersion: jsonSchemaVersion,
    tool: { name: "leaderlab", version },
    outcome,
    exitCode: exitCodes[outcome],
    silencedCount: listSilenced(reports).length,
    /** Files that have nothing to do with lnd. */
    unrelated: reports.filter(isUnrelated).map(({ target }) => target),
    reports: reports
      .filter((report) => !isUnrelated(report))
      .map((report) => ({
        ...report,
        outcome: outcomeOf(report),
        conclusion: conclusionOf(report),
        cases: casesOf(report),
      })),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
};

const isUnrelated = (report: CheckReport) => report.isUnrelated === true;
