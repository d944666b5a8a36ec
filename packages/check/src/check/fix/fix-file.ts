import { diffLines } from "diff";
import { rewritesOf } from "../../findings/probes/rewrites.ts";
import { fileKindOf } from "../../formats/file-kinds.ts";
import { breaks, type CheckEvidence, collectEvidence } from "../../model/check-report.ts";
import type { Rewrite, Unjudged } from "../../model/file-kind.ts";
import type { Replacement } from "../../model/files/replace-ranges.ts";
import { SourceError } from "../../model/files/source-error.ts";
import { SourcePositions } from "../../model/files/source-positions.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import type { Edit, Finding, Notice } from "../../model/finding.ts";
import { Redactor } from "../../model/secrets/redactor.ts";
import { judgeFile, type LintedFile, type LintFileSettings } from "../judge-file.ts";
import { explainNothingJudged } from "../with-evidence.ts";
import { applyEdits } from "./apply-edits.ts";
import { createPatch } from "./create-patch.ts";

/** What is left, and why. */
export interface Unfixed {
  readonly finding: Finding;
  readonly reason: string;
}

/** A file as it should be. */
export interface FixedFile {
  /** The fixed text; the same text when there was nothing to fix. */
  readonly text: string;
  /** In the form that `patch -p0` reads; empty when nothing changes. */
  readonly diff: string;
  /** The findings that were fixed, each with the edits that fix it. */
  readonly mended: readonly Finding[];
  readonly unmended: readonly Unfixed[];
  /** Whether secrets are masked in `diff`, which then no longer applies. `text` is always complete. */
  readonly isDiffRedacted?: boolean;
  /** States and scenarios that still break the contract, although no rule says why. */
  readonly unexplained?: readonly string[];
  /** Why the file, or a part of it, could not be judged. Unless this is empty, no findings does not mean no mistakes. */
  readonly unjudged?: readonly Notice[];
  /** Whether the file has nothing that any rule applies to. `unjudged` then says what it lacks. */
  readonly isEmpty?: boolean;
  /** What was exercised to judge the fixed text. */
  readonly evidence?: CheckEvidence;
}

/** The maximum number of probes that one run fixes; run it again to fix more. */
const maxSubjects = 200;

/** One fix can show that another one is needed, such as a readiness probe that blocks updates. */
const maxRounds = 4;

/**
 * Fixes a file, by the edits of its findings or by rewriting a whole probe. Every candidate is judged, and what one fix
 * breaks is fixed with it, or else neither is proposed: a fix never makes the file worse. Throws a SourceError when the
 * file cannot be read.
 */
export async function proposeFixes(
  source: SourceText,
  settings: LintFileSettings,
): Promise<FixedFile> {
  const { lint, problemsOf } = createLinter(source, settings);
  const kind = fileKindOf(source, settings.kind).name;
  const rewritesIn = (text: string) => proposeRewrites({ ...source, text }, { ...settings, kind });
  const before = await problemsOf(source.text);
  let best: Attempt = { text: source.text, problems: before };
  let tried = best;
  for (let round = 0; round < maxRounds && tried.problems.length > 0; round++) {
    const current = { ...source, text: tried.text };
    const rewrites = await rewritesIn(tried.text);
    const choice = await improve(current, tried.problems, rewrites, problemsOf);
    const text = applyEdits(current, choice.edits());
    if (text === tried.text) break;
    const problems = await problemsOf(text).catch((error: unknown) => {
      if (!(error instanceof SourceError)) throw error;
    });
    if (problems === undefined) break;
    tried = { text, problems, ...(round === 0 && { choice }) };
    if (isBetter(tried.problems, best.problems)) best = tried;
  }
  const { text, problems, choice } = best;
  const whole = choice === undefined ? changesIn(source, text) : [];
  const rewrites = problems.length === 0 ? [] : await rewritesIn(text);
  const { diff, isRedacted } = createPatch(source, text, { before, after: problems });
  const redactor = new Redactor();
  redactor.learn(source);
  const redact = <T extends Notice>(one: T): T => ({
    ...one,
    message: redactor.redact(one.message),
  });
  const linted = await lint(text);
  const { unjudged = [] } = linted;
  const isEmpty = linted.judged === 0 && unjudged.length === 0;
  return {
    text,
    diff,
    isDiffRedacted: isRedacted,
    mended: before
      .filter((finding) => !problems.some((left) => isSame(left, finding)))
      .map((finding) => redact({ ...finding, edits: choice?.editsOf(finding.subject) ?? whole })),
    unmended: problems.map((finding) => ({
      finding: redact(finding),
      reason: reasonOf(finding, rewrites),
    })),
    unexplained: problems.length > 0 ? [] : listFailures(linted),
    unjudged: isEmpty
      ? [{ message: explainNothingJudged(source.file, linted) }]
      : unjudged.map(redact),
    isEmpty,
    evidence: collectEvidence(linted, linted.judged, kind),
  };
}

/** Returns alternative ways to write each probe of a file. Rejects with a SourceError when it cannot be parsed. */
export async function proposeRewrites(
  source: SourceText,
  settings: LintFileSettings,
): Promise<readonly Rewrite[]> {
  return rewritesOf(fileKindOf(source, settings.kind).read(source, settings), settings);
}

/** Lints versions of one file, each only once. */
function createLinter(source: SourceText, settings: LintFileSettings) {
  const kind = fileKindOf(source, settings.kind).name;
  const cache = new Map<string, Promise<LintedFile>>();
  const lint = (text: string) => {
    const linted = cache.get(text) ?? judgeFile({ ...source, text }, { ...settings, kind });
    cache.set(text, linted);
    return linted;
  };
  const problemsOf = async (text: string) => {
    const [original, edited] = [await lint(source.text), await lint(text)];
    const isOriginal = ({ subject }: Unjudged) =>
      original.unjudged?.some((part) => part.subject === subject) === true;
    // Findings also disappear when an edit makes a probe impossible to judge. That is no fix.
    if (edited.unjudged?.every(isOriginal) === false) {
      throw new SourceError("the edited file cannot be judged");
    }
    return edited.findings.filter(({ severity }) => severity !== "note");
  };
  return { lint, problemsOf };
}

function listFailures({ tables = [], scenarios = [] }: LintedFile): readonly string[] {
  return [
    ...tables.flatMap(({ probe, rows }) => {
      const states = rows.filter(breaks).map(({ state }) => state);
      return states.length === 0 ? [] : [`${probe} has the wrong result in ${states.join(", ")}`];
    }),
    ...scenarios
      .filter(({ holds }) => !holds)
      .map(({ subject, scenario }) => `${subject} fails the scenario "${scenario}"`),
  ];
}

interface Attempt {
  readonly text: string;
  readonly problems: readonly Finding[];
  /** What was chosen for each part; undefined when later rounds have changed the text again. */
  readonly choice?: Choice;
}

/** What makes a text of a file's, as edits of whole lines. */
function changesIn(source: SourceText, text: string): readonly Edit[] {
  const positions = new SourcePositions(source);
  const changes: Replacement[] = [];
  let offset = 0;
  for (const { value, added, removed } of diffLines(source.text, text)) {
    const from = offset;
    if (!added) offset += value.length;
    if (!(added || removed)) continue;
    // What replaces lines comes after them.
    const replaced = added && changes.at(-1)?.to === from ? changes.pop() : undefined;
    changes.push({ from: replaced?.from ?? from, to: offset, text: added ? value : "" });
  }
  return changes.map((one) => ({ position: positions.between(one.from, one.to), text: one.text }));
}

/** The best candidate for each part that has a problem. */
async function improve(
  source: SourceText,
  before: readonly Finding[],
  rewrites: readonly Rewrite[],
  problemsOf: (text: string) => Promise<readonly Finding[]>,
): Promise<Choice> {
  const subjects = [...new Set(before.map(({ subject }) => subject))].slice(0, maxSubjects);
  const choice = new Choice(before);
  const candidates = subjects.map((subject) => {
    const rewrite = rewrites.find((one) => one.subject === subject);
    return { subject, ways: candidatesOf(subject, before, rewrite) };
  });
  const most = Math.max(0, ...candidates.map(({ ways }) => ways.length));
  for (let round = 0; round < most; round++) {
    await tryRound(
      candidates.flatMap(({ subject, ways }) => {
        const edits = ways[round];
        return edits === undefined || choice.isDone(subject) ? [] : [{ subject, edits }];
      }),
      (edits) => problemsOf(applyEdits(source, edits)),
      choice,
    );
  }
  return choice;
}

/** An error weighs more than all warnings. */
function weightOf(findings: readonly Finding[]): number {
  return findings.reduce((sum, { severity }) => sum + (severity === "error" ? 1000 : 1), 0);
}

/** Whether there is less to complain about, and no new error. */
function isBetter(after: readonly Finding[], before: readonly Finding[]): boolean {
  const isNew = (finding: Finding) => !before.some((old) => isSame(old, finding));
  return (
    weightOf(after) < weightOf(before) &&
    !after.some((finding) => finding.severity === "error" && isNew(finding))
  );
}

type Candidate = readonly Edit[];

/** The edits of the finding together, and each other way to write the probe; the preferred one first. */
function candidatesOf(
  subject: string,
  findings: readonly Finding[],
  rewrite: Rewrite | undefined,
): readonly Candidate[] {
  const small = findings
    .filter((one) => one.subject === subject)
    .flatMap(({ edits }) => edits ?? []);
  const own = small.length === 0 ? [] : [small];
  const others = rewrite?.candidates ?? [];
  return rewrite?.isPreferred === true ? [...others, ...own] : [...own, ...others];
}

interface Way {
  readonly subject: string;
  readonly edits: Candidate;
}

/** Tries one candidate for each of several probes at once; probes do not influence each other. */
async function tryRound(
  ways: readonly Way[],
  problemsOf: (edits: Candidate) => Promise<readonly Finding[]>,
  choice: Choice,
): Promise<void> {
  if (ways.length === 0) return;
  try {
    const after = await problemsOf(ways.flatMap(({ edits }) => edits));
    for (const way of ways) choice.offer(way, after);
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    // One of them produces an unreadable file: it is found by halving.
    const half = Math.ceil(ways.length / 2);
    if (ways.length === 1) return;
    await tryRound(ways.slice(0, half), problemsOf, choice);
    await tryRound(ways.slice(half), problemsOf, choice);
  }
}

/**
 * For each part the first candidate that leaves no finding, or else the one that leaves the least, if it adds no error.
 */
class Choice {
  readonly #before: readonly Finding[];
  readonly #best = new Map<string, { readonly edits: Candidate; readonly left: number }>();

  constructor(before: readonly Finding[]) {
    this.#before = before;
  }

  isDone(subject: string): boolean {
    return this.#best.get(subject)?.left === 0;
  }

  offer({ subject, edits }: Way, after: readonly Finding[]): void {
    const isOwn = (finding: Finding) => finding.subject === subject;
    const [own, had] = [after.filter(isOwn), this.#before.filter(isOwn)];
    const left = weightOf(own);
    const least = this.#best.get(subject)?.left ?? weightOf(had);
    if (isBetter(own, had) && left < least) this.#best.set(subject, { edits, left });
  }

  editsOf(subject: string): Candidate | undefined {
    return this.#best.get(subject)?.edits;
  }

  edits(): Candidate {
    return [...this.#best.values()].flatMap(({ edits }) => edits);
  }
}

function isSame(a: Finding, b: Finding): boolean {
  return a.rule === b.rule && a.subject === b.subject;
}

function reasonOf({ subject, edits }: Finding, rewrites: readonly Rewrite[]): string {
  const rewrite = rewrites.find((one) => one.subject === subject);
  if (rewrite?.obstacle !== undefined) {
    return `${rewrite.obstacle}, so it is not rewritten; change it yourself`;
  }
  return edits === undefined && (rewrite?.candidates.length ?? 0) === 0
    ? "the right fix depends on more than this file shows"
    : "none of the known fixes would be right here";
}
