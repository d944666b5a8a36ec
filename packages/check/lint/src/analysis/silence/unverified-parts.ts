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
  /** Whether it is inferred from the files. It then passes `--strict` without an ignore comment. */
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
 * inconclusive. Without `isStrict`, this applies only to unjudged parts of a report that would
 * pass.
 */
export function applyUnverified(
  report: CheckReport,
  isVouched: (note: Finding) => boolean,
  isStrict: boolean,
): CheckReport {
  const all = listUnverified(report);
  const vouched = new Set(
    all.flatMap(({ note, notice }) => (notice && isVouched(note) ? [notice] : [])),
  );
  const remaining = report.notices.filter((notice) => !vouched.has(notice));
  const unjudged =
    outcomeOf(report) === "holds" ? remaining.filter(({ isUnjudged }) => isUnjudged) : [];
  const unverified = all.filter(
    ({ note, notice, isAssumed }) =>
      isStrict && isAssumed !== true && notice?.isUnjudged !== true && !isVouched(note),
  );
  const problems = [...unjudged, ...unverified.map(({ note }) => note)].map(describeProblem);
  const isProblem = (notice: Notice) =>
    unjudged.includes(notice) || unverified.some((item) => item.notice === notice);
  return {
    ...report,
    notices: remaining.filter((notice) => !isProblem(notice)),
    problems: [...report.problems, ...problems],
    ...(isStrict && { isStrict }),
    ...(problems.length > 0 && report.problems.length === 0 && { isUnjudged: true }),
  };
}

function describeProblem(part: Notice): string {
  const problem = formatNotice(part);
  return part.rule === undefined || part.position === undefined
    ? problem
    : `${problem.replace(/\.$/, "")}; if you have tested it, write "# leaderlab-ignore ${part.rule}: your reason" above this line`;
}
