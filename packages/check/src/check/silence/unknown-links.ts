import type { CheckReport } from "../../model/check-report.ts";
import type { Finding } from "../../model/finding.ts";
import { formatNotice } from "../../model/format.ts";
import type { LinkKind } from "../../model/route/route.ts";
import type { RuleId } from "../../model/rule-id.ts";

const linkRules: { readonly [Kind in LinkKind]: RuleId } = {
  entry: "ROUTE001",
  listen: "ROUTE002",
  election: "ROUTE003",
  database: "ROUTE004",
  unlock: "ROUTE005",
  certificate: "ROUTE006",
};

/** Describes each unknown link as a note of its rule. A user vouches for the link by silencing that note. */
export function listUnknownLinks({ routes = [] }: CheckReport): readonly Finding[] {
  return routes.flatMap(({ subject, links }) =>
    links
      .filter(({ status }) => status === "unknown")
      .map(
        ({ kind, position, advice = "" }): Finding => ({
          rule: linkRules[kind],
          severity: "note",
          message: `the ${kind} link is not verified`,
          subject,
          ...(position && { position }),
          advice,
        }),
      ),
  );
}

/** Makes a report's warnings fail it, and the links that nobody has vouched for make it inconclusive. */
export function toStrictReport(report: CheckReport, unvouched: readonly Finding[]): CheckReport {
  const problems = unvouched.map(
    (link) =>
      `${formatNotice(link)}; if you have tested it, write "# leaderlab-ignore ${link.rule}: your reason" above this line`,
  );
  const isUnjudged = problems.length > 0 && report.problems.length === 0;
  return {
    ...report,
    problems: [...report.problems, ...problems],
    isStrict: true,
    ...(isUnjudged && { isUnjudged }),
  };
}
