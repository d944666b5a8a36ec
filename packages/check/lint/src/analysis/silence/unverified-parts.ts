import {
  type CheckReport,
  type Finding,
  formatNotice,
  linkQuestions,
  linkRules,
  type Notice,
  outcomeOf,
  type RuleId,
} from "@leaderlab/check-model";

/** Something that could not be verified. It has the form of a note, so that an ignore comment can match it. */
interface Unverified {
  readonly note: Finding;
  /** The notice that reports it. Undefined for a link of a route. */
  readonly notice?: Notice;
  /** Whether it is inferred from the files. It then passes without an ignore comment. */
  readonly isAssumed?: boolean | undefined;
}

const toNote = (rule: RuleId, subject: string, { message, position }: Notice): Finding => ({
  rule,
  severity: "note",
  message,
  subject,
  ...(position && { position }),
  advice: "",
});

/** Lists the parts of a report that were not read, and its unknown links. */
export function listUnverified({
  target,
  notices,
  routes = [],
}: CheckReport): readonly Unverified[] {
  const parts = notices.flatMap((notice) =>
    notice.rule === undefined ? [] : [{ notice, note: toNote(notice.rule, target, notice) }],
  );
  const links = routes.flatMap(({ subject, links: all }) =>
    all
      .filter(({ status }) => status === "unknown")
      .map(({ kind, position, advice = "", isAssumed }) => {
        const notice = {
          message: `${linkQuestions[kind]}${advice && `. ${advice}`}`,
          ...(position && { position }),
        };
        return { note: { ...toNote(linkRules[kind], subject, notice), advice }, isAssumed };
      }),
  );
  return [...parts, ...links];
}

/**
 * Turns the unverified parts that no ignore comment covers into problems, which make the report
 * inconclusive. So does a warning that depends on a fact which the files do not show. A report that
 * fails keeps them as notices, because its errors come first.
 */
export function applyUnverified(
  report: CheckReport,
  isVouched: (note: Finding) => boolean,
): CheckReport {
  const all = listUnverified(report);
  const vouched = new Set(
    all.flatMap(({ note, notice }) => (notice && isVouched(note) ? [notice] : [])),
  );
  const notices = report.notices.filter((notice) => !vouched.has(notice));
  if (outcomeOf(report) === "broken") return { ...report, notices };
  const isUnjudged = (notice: Notice) => notice.isUnjudged === true || notice.rule !== undefined;
  const links = all.filter(
    ({ note, notice, isAssumed }) => !(notice || isAssumed || isVouched(note)),
  );
  const problems = [
    ...notices.filter(isUnjudged).map(describeProblem),
    ...links.map(({ note }) => describeProblem(note)),
    ...report.findings.flatMap(describeCondition),
  ];
  return {
    ...report,
    notices: notices.filter((notice) => !isUnjudged(notice)),
    problems: [...new Set([...report.problems, ...problems])],
    ...(problems.length > 0 && report.problems.length === 0 && { isUnjudged: true }),
  };
}

function describeCondition({ rule, condition, position }: Finding): readonly string[] {
  if (condition === undefined) return [];
  const silence =
    position === undefined
      ? `pass --ignore ${rule}`
      : `write "# leaderlab-ignore ${rule}: your reason" above this line`;
  const message = `whether ${condition}. If so, correct ${rule}; if not, ${silence}`;
  return [formatNotice({ message, ...(position && { position }) })];
}

function describeProblem(part: Notice): string {
  const problem = formatNotice(part);
  return part.rule === undefined || part.position === undefined
    ? problem
    : `${problem.replace(/\.$/, "")}; if you have tested it, write "# leaderlab-ignore ${part.rule}: your reason" above this line`;
}
