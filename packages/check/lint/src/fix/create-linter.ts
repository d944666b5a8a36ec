import { detectFileKind } from "@leaderlab/check-formats";
import {
  type CheckReport,
  type Finding,
  failsCheck,
  SourceError,
  type SourceText,
  type SubjectTree,
  type Unjudged,
} from "@leaderlab/check-model";
import { analyzeFile, toLintedFile } from "../analysis/analyze-file.ts";
import type { LintedFile, LintFileSettings } from "../analysis/linted-file.ts";
import { silenceFailures } from "../analysis/silence/silence-failures.ts";
import { silenceFindings } from "../analysis/silence/silence-findings.ts";
import { Silencer } from "../analysis/silence/silencer.ts";
import { needsFix } from "../rules/needs-fix.ts";

type LintedVersion = LintedFile &
  Pick<CheckReport, "silenced"> & { readonly subjects: SubjectTree };

/** Creates a caching linter for the original and edited versions of one file. */
export function createLinter(source: SourceText, settings: LintFileSettings) {
  const kind = detectFileKind(source, settings.kind).name;
  const silencer = new Silencer([source], settings);
  const readFile = silencer.track(source.file, settings.readFile);
  const lintVersion = async (version: SourceText): Promise<LintedVersion> => {
    const analyzed = await analyzeFile(version, { ...settings, kind, readFile });
    const linted = { ...toLintedFile(analyzed), subjects: analyzed.facts.subjects };
    return silenceFindings(linted, silencer.readComments(version).comments, settings.ignore);
  };
  const cache = new Map<string, Promise<LintedVersion>>();
  const lint = (text: string) => {
    const linted = cache.get(text) ?? lintVersion({ ...source, text });
    cache.set(text, linted);
    return linted;
  };
  /** Returns the findings that still need a fix. Throws a SourceError if the edit is not acceptable. */
  const findProblems = async (text: string) => {
    const [original, edited] = [await lint(source.text), await lint(text)];
    const wasUnjudged = ({ subject }: Unjudged) =>
      original.unjudged?.some((part) => part.subject === subject) === true;
    // An edit that makes a probe impossible to evaluate also removes its findings, but is not a fix.
    if (edited.unjudged?.every(wasUnjudged) === false) {
      throw new SourceError("the edited file cannot be judged");
    }
    const isKept = (finding: Finding) =>
      !needsFix(finding) || edited.silenced?.some((other) => hasSameRuleAndSubject(other, finding));
    if (original.silenced?.every(isKept) === false)
      throw new SourceError("the edit changes a silenced finding");
    return edited.findings.filter(needsFix);
  };
  const findCommentErrors = async () => {
    // Lint first, so that the silencer also sees the comments in mounted files.
    await lint(source.text);
    return silencer.readComments().errors;
  };
  return { lint, findProblems, findCommentErrors };
}

/** Describes the states and scenarios that break the contract, except for the silenced ones. */
export function listFailures(linted: LintedVersion): readonly string[] {
  const results = { tables: [], scenarios: [], ...linted };
  const { tables, scenarios } = silenceFailures(results, linted.subjects, linted.kind);
  return [
    ...tables.flatMap(({ probe, rows }) => {
      const states = rows.filter(failsCheck).map(({ state }) => state);
      return states.length === 0 ? [] : [`${probe} has the wrong result in ${states.join(", ")}`];
    }),
    ...scenarios
      .filter(failsCheck)
      .map(({ subject, scenario }) => `${subject} fails the scenario "${scenario}"`),
  ];
}

/** Identifies a finding across versions of a file, in which its position and message may differ. */
export function hasSameRuleAndSubject(a: Finding, b: Finding): boolean {
  return a.rule === b.rule && a.subject === b.subject;
}
