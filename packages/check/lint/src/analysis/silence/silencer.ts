import {
  type CheckReport,
  type Finding,
  formatNotice,
  formatPosition,
  isSameFinding,
  type RuleId,
  type SourceText,
  SubjectTree,
} from "@leaderlab/check-model";
import { limitSurvivals, tolerateSurvivals } from "../limit-survivals.ts";
import { type ProxyReport, reportUnrunProxies } from "../unrun-proxies.ts";
import {
  type CommentNotice,
  type IgnoreComment,
  normalizePath,
  readIgnoreComments,
  silences,
} from "./ignore-comments.ts";
import { silenceFailures } from "./silence-failures.ts";
import { silenceFindings } from "./silence-findings.ts";
import { applyUnverified, listUnverified } from "./unverified-parts.ts";

type ReadFile = (path: string) => string | undefined;

/** A report before ignore comments are applied. `Silencer.apply` needs `subjects`, and then removes it. */
export type DraftReport = ProxyReport & { readonly subjects?: SubjectTree };

interface SilencerOptions {
  readonly ignore?: readonly RuleId[] | undefined;
  readonly isStrict?: boolean | undefined;
  readonly isLintOnly?: boolean | undefined;
  readonly hasNoScenarios?: boolean | undefined;
}

/** Collects the files that a check reads, and applies their `leaderlab-ignore` comments to its reports. */
export class Silencer {
  readonly #ignore: readonly RuleId[] | undefined;
  readonly #isStrict: boolean;
  readonly #runsNoProxy: boolean;
  /** Each file and the targets that read it. Malformed and unused comments go into the first target's report. */
  readonly #files = new Map<string, SourceText & { readonly targets: Set<string> }>();
  readonly #renderedTargets = new Set<string>();

  constructor(sources: readonly SourceText[], options: SilencerOptions) {
    this.#ignore = options.ignore;
    this.#isStrict = options.isStrict === true;
    this.#runsNoProxy = options.isLintOnly === true || options.hasNoScenarios === true;
    for (const source of sources) {
      for (const input of source.renderedFrom ?? [source]) this.#add(input, source.file);
      if (source.renderedFrom !== undefined) this.#renderedTargets.add(source.file);
    }
  }

  /** Wraps the `readFile` of a checked file, so that the comments in the files that it mounts count too. */
  track(target: string, readFile: ReadFile | undefined): ReadFile {
    return (path) => {
      const text = readFile?.(path);
      if (text !== undefined)
        this.#add({ file: target.replace(/[^/]*$/, () => path), text }, target);
      return text;
    };
  }

  /** Returns the comments of all files so far. `edited` replaces the file of the same name. */
  readComments(edited?: SourceText) {
    const files = new Map<string, SourceText>(this.#files);
    if (edited !== undefined) files.set(normalizePath(edited.file), edited);
    return readIgnoreComments([...files.values()]);
  }

  /** Silences findings and the failures that they explain. Reports malformed and unused comments. */
  apply(drafts: readonly DraftReport[]): readonly CheckReport[] {
    const { comments, errors } = this.readComments();
    const reports = reportUnrunProxies(drafts, this.#runsNoProxy);
    const results = reports.map(({ subjects = new SubjectTree(), ...report }) => {
      const updated = limitSurvivals(
        withSilencedFailures(silenceFindings(report, comments, this.#ignore), subjects),
        subjects,
      );
      // Treat unverified parts as notes, so that the same comments can vouch for them.
      const { findings: unvouched, silenced } = silenceFindings(
        { ...updated, findings: listUnverified(updated).map(({ note }) => note) },
        comments,
        this.#ignore,
      );
      const isVouched = (note: Finding) => !unvouched.some((other) => isSameFinding(note, other));
      const strictness = this.#isStrict && { isStrict: true };
      return applyUnverified(
        { ...updated, ...(silenced && { silenced }), ...strictness },
        isVouched,
      );
    });
    const unused = comments
      .filter((comment) => !results.some((report) => this.#isUsed(comment, report)))
      .map((comment) => describeUnused(comment, reports));
    const reported = new Set(results.map(({ target }) => target));
    const findReportTarget = (file: string) =>
      [...(this.#files.get(normalizePath(file))?.targets ?? [])].find((target) =>
        reported.has(target),
      );
    return tolerateSurvivals(results).map((report) => {
      const belongsToReport = ({ position }: CommentNotice) =>
        findReportTarget(position.file) === report.target;
      const problems = errors.filter(belongsToReport).map(formatNotice);
      // Nothing is known about the findings of a file that could not be read.
      const isUnread = report.evidence === undefined && report.problems.length > 0;
      const unusedIgnores = isUnread ? [] : unused.filter(belongsToReport);
      if (problems.length + unusedIgnores.length === 0) return report;
      const { isUnrelated, ...rest } = report;
      return {
        ...rest,
        ...(isUnrelated === true && { isEmpty: true }),
        ...(unusedIgnores.length > 0 && { unusedIgnores }),
        problems: [...problems, ...report.problems],
      };
    });
  }

  applyToOne(report: DraftReport): CheckReport {
    return this.apply([report])[0] ?? report;
  }

  #add({ file, text }: SourceText, target: string): void {
    const key = normalizePath(file);
    if (!this.#files.has(key)) this.#files.set(key, { file: key, text, targets: new Set() });
    this.#files.get(key)?.targets.add(target);
  }

  #isUsed(comment: IgnoreComment, { target, silenced = [] }: CheckReport): boolean {
    // helm copies a template's comment into its output. The finding that it silences there may map
    // back to another line, such as one in values.yaml, so it is matched by rule and reason.
    const isRendered = this.#renderedTargets.has(target);
    return silenced.some((finding) => {
      const isSilencedByCopy =
        isRendered && finding.rule === comment.rule && finding.reason === comment.reason;
      return silences(comment, finding) || isSilencedByCopy;
    });
  }
}

function withSilencedFailures(report: CheckReport, subjects: SubjectTree): CheckReport {
  if (report.silenced === undefined) return report;
  return { ...report, ...silenceFailures(report, subjects, report.evidence?.kind) };
}

function describeUnused({ rule, position }: IgnoreComment, reports: readonly CheckReport[]) {
  const elsewhere = reports
    .flatMap((report) => [...report.findings, ...listUnverified(report).map(({ note }) => note)])
    .find((finding) => finding.rule === rule)?.position;
  const advice =
    elsewhere === undefined
      ? "remove it if the finding is gone"
      : `put it directly above ${formatPosition(elsewhere)} to silence that finding`;
  return { position, message: `this comment silences no ${rule}; ${advice}` };
}
