import { detectFileKind } from "../../formats/file-kinds.ts";
import { type CheckReport, failsCheck } from "../../model/check-report.ts";
import type { Unjudged } from "../../model/file-kind.ts";
import { SourceError } from "../../model/files/source-error.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Finding } from "../../model/finding.ts";
import type { SubjectTree } from "../../model/subject.ts";
import { needsFix } from "../../rules/needs-fix.ts";
import { analyzeFile } from "../analyze-file.ts";
import { toLintedFile } from "../judge-file.ts";
import type { LintedFile, LintFileSettings } from "../linted-file.ts";
import { silenceFailures } from "../silence/silence-failures.ts";
import { silenceFindings } from "../silence/silence-findings.ts";
import { Silencer } from "../silence/silencer.ts";

type LintedVersion = LintedFile &
  Pick<CheckReport, "silenced"> & { readonly subjects: SubjectTree };

/** Lints versions of one file, each only once, and sets their silenced findings aside. */
export function createLinter(source: SourceText, settings: LintFileSettings) {
  const kind = detectFileKind(source, settings.kind).name;
  const silencer = new Silencer([source], settings);
  const readFile = silencer.track(source.file, settings.readFile);
  const judge = async (version: SourceText): Promise<LintedVersion> => {
    const analyzed = await analyzeFile(version, { ...settings, kind, readFile });
    const linted = { ...toLintedFile(analyzed), subjects: analyzed.facts.subjects };
    return silenceFindings(linted, silencer.readComments(version).comments, settings.ignore);
  };
  const cache = new Map<string, Promise<LintedVersion>>();
  const lint = (text: string) => {
    const linted = cache.get(text) ?? judge({ ...source, text });
    cache.set(text, linted);
    return linted;
  };
  const findProblems = async (text: string) => {
    const [original, edited] = [await lint(source.text), await lint(text)];
    const isOriginal = ({ subject }: Unjudged) =>
      original.unjudged?.some((part) => part.subject === subject) === true;
    // Findings also disappear when an edit makes a probe impossible to evaluate, which does not
    // count as a fix.
    if (edited.unjudged?.every(isOriginal) === false) {
      throw new SourceError("the edited file cannot be judged");
    }
    const isKept = (finding: Finding) =>
      !needsFix(finding) || edited.silenced?.some((other) => isSame(other, finding));
    if (original.silenced?.every(isKept) === false)
      throw new SourceError("the edit changes a silenced finding");
    return edited.findings.filter(needsFix);
  };
  const findCommentErrors = async () => {
    // Linting reads the mounted files, which can have comments too.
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

/** Returns whether findings in two versions of a file are the same one. */
export function isSame(a: Finding, b: Finding): boolean {
  return a.rule === b.rule && a.subject === b.subject;
}
