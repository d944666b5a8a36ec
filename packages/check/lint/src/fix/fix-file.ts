import { detectFileKind } from "@leaderlab/check-formats";
import {
  type CheckEvidence,
  collectEvidence,
  type Edit,
  type Finding,
  type Notice,
  Redactor,
  type Replacement,
  type Rewrite,
  type SilencedFinding,
  SourceError,
  SourcePositions,
  type SourceText,
} from "@leaderlab/check-model";
import { is } from "@leaderlab/options";
import { diffLines } from "diff";
import { validateSource } from "../analysis/check-settings.ts";
import { withIncludedText } from "../analysis/included-sources.ts";
import type { LintFileSettings } from "../analysis/linted-file.ts";
import { redactMessage } from "../analysis/redact-message.ts";
import { explainNothingJudged } from "../analysis/with-evidence.ts";
import { applyEdits } from "./apply-edits.ts";
import { assignEdits } from "./assign-edits.ts";
import { createLinter, hasSameRuleAndSubject, listFailures } from "./create-linter.ts";
import { createPatch } from "./create-patch.ts";
import { proposeProbeRewrites } from "./rewrites.ts";

/** A finding that could not be fixed, and the reason. */
export interface Unfixed {
  readonly finding: Finding;
  readonly reason: string;
}

/** The result of `proposeFixes`. */
export interface FixedFile {
  /** The fixed text. Equal to the original if there was nothing to fix. */
  readonly text: string;
  /** A unified diff for `patch -p0`. Empty if nothing changes. */
  readonly diff: string;
  /**
   * The findings that were fixed. Each edit belongs to one of them, so a finding has none if the fix
   * of another removes it too. `unmended` lists the findings that remain.
   */
  readonly mended: readonly Finding[];
  readonly unmended: readonly Unfixed[];
  /** The findings that were left alone, because a comment or `ignore` silences them. */
  readonly silenced?: readonly SilencedFinding[];
  /** Whether secrets are masked in `diff`, which then no longer applies. `text` is always complete. */
  readonly isDiffRedacted?: boolean;
  /** States and scenarios that still break the contract, although no rule says why. */
  readonly unexplained?: readonly string[];
  /** The parts that could not be checked. They may contain mistakes that no finding reports. */
  readonly unjudged?: readonly Notice[];
  /** Whether no rule applies to anything in the file. `unjudged` then says what the file lacks. */
  readonly isEmpty?: boolean;
  /** What was exercised to verify the fixed text. */
  readonly evidence?: CheckEvidence;
}

/** The maximum number of probes that one run fixes. A second run fixes the next batch. */
const maxSubjects = 200;

/** One fix can make another necessary, as when a correct readiness probe blocks rolling updates. */
const maxRounds = 4;

/**
 * Fixes a file by applying the edits of its findings or by rewriting whole probes. Every candidate
 * is checked again, so a fix never makes the file worse. Rejects with a SourceError if the file
 * cannot be parsed.
 *
 * @example
 * const source = { file: "probe.sh", text };
 * const { diff, unmended } = await proposeFixes(source, { contract: "serving" });
 */
export async function proposeFixes(
  source: SourceText,
  settings: LintFileSettings,
): Promise<FixedFile> {
  validateSource(source, "proposeFixes: the first argument");
  is.object(settings, "proposeFixes: the settings");
  const { lint, findProblems, findCommentErrors } = createLinter(source, settings);
  const kind = detectFileKind(source, settings.kind).name;
  const findRewrites = (text: string) =>
    proposeRewrites({ ...source, text }, { ...settings, kind });
  const commentErrors = await findCommentErrors();
  // Fix nothing if an ignore comment is malformed: it may be meant to protect a line that would change.
  const before = commentErrors.length > 0 ? [] : await findProblems(source.text);
  let best: Attempt = { text: source.text, problems: before };
  let latest = best;
  for (let round = 0; round < maxRounds && latest.problems.length > 0; round++) {
    const current = { ...source, text: latest.text };
    const rewrites = await findRewrites(latest.text);
    const selection = await selectFixes(current, latest.problems, rewrites, findProblems);
    const text = applyEdits(current, selection.edits());
    if (text === latest.text) break;
    const problems = await findProblems(text).catch((error: unknown) => {
      if (!(error instanceof SourceError)) throw error;
    });
    if (problems === undefined) break;
    latest = { text, problems, ...(round === 0 && { selection }) };
    if (isBetter(latest.problems, best.problems)) best = latest;
  }
  const { text, problems, selection } = best;
  const edits = selection?.listBySubject() ?? diffToEdits(source, text).map((edit) => ({ edit }));
  const mended = before.filter(
    (finding) => !problems.some((remaining) => hasSameRuleAndSubject(remaining, finding)),
  );
  const rewrites = problems.length === 0 ? [] : await findRewrites(text);
  const { diff, isRedacted } = createPatch(source, text, { before, after: problems });
  const redactor = new Redactor();
  redactor.learn(withIncludedText(source, settings));
  const redact = <T extends Notice>(item: T): T => ({
    ...item,
    message: redactMessage(item.message, redactor),
  });
  const linted = await lint(text);
  const { silenced } = linted;
  const unjudged = [...commentErrors, ...(linted.unjudged ?? [])];
  const isEmpty = linted.judged === 0 && unjudged.length === 0;
  return {
    text,
    diff,
    isDiffRedacted: isRedacted,
    mended: assignEdits(mended, edits).map(redact),
    unmended: problems.map((finding) => ({
      finding: redact(finding),
      reason: explainUnfixed(finding, rewrites, source.file),
    })),
    ...(silenced && { silenced: silenced.map(redact) }),
    unexplained: problems.length + commentErrors.length > 0 ? [] : listFailures(linted),
    unjudged: isEmpty
      ? [{ message: explainNothingJudged(source.file, linted) }]
      : unjudged.map(redact),
    isEmpty,
    evidence: collectEvidence(linted, linted.judged, kind),
  };
}

/** Returns alternative ways to write each probe of a file. Rejects with a SourceError when it cannot be parsed. */
async function proposeRewrites(
  source: SourceText,
  settings: LintFileSettings,
): Promise<readonly Rewrite[]> {
  return proposeProbeRewrites(
    detectFileKind(source, settings.kind).read(source, settings),
    settings,
  );
}

interface Attempt {
  readonly text: string;
  readonly problems: readonly Finding[];
  /** The candidate chosen for each subject. Undefined if a later round changed the text again. */
  readonly selection?: FixSelection;
}

function diffToEdits(source: SourceText, text: string): readonly Edit[] {
  const positions = new SourcePositions(source);
  const changes: Replacement[] = [];
  let offset = 0;
  for (const { value, added, removed } of diffLines(source.text, text)) {
    const from = offset;
    if (!added) offset += value.length;
    if (!(added || removed)) continue;
    // The diff lists added lines right after the lines that they replace.
    const replaced = added && changes.at(-1)?.to === from ? changes.pop() : undefined;
    changes.push({ from: replaced?.from ?? from, to: offset, text: added ? value : "" });
  }
  return changes.map((item) => ({
    position: positions.between(item.from, item.to),
    text: item.text,
  }));
}

async function selectFixes(
  source: SourceText,
  before: readonly Finding[],
  rewrites: readonly Rewrite[],
  findProblems: (text: string) => Promise<readonly Finding[]>,
): Promise<FixSelection> {
  const subjects = [...new Set(before.map(({ subject }) => subject))].slice(0, maxSubjects);
  const selection = new FixSelection(before);
  const candidates = subjects.map((subject) => {
    const rewrite = rewrites.find((item) => item.subject === subject);
    // Skip edits to other files, such as a mounted script or lnd.conf.
    const isInFile = (edits: Candidate) =>
      edits.every(({ position }) => position.file === source.file);
    return { subject, proposals: listCandidates(subject, before, rewrite).filter(isInFile) };
  });
  const maxCandidates = Math.max(0, ...candidates.map(({ proposals }) => proposals.length));
  for (let round = 0; round < maxCandidates; round++) {
    await tryRound(
      candidates.flatMap(({ subject, proposals }) => {
        const edits = proposals[round];
        return edits === undefined || selection.isDone(subject) ? [] : [{ subject, edits }];
      }),
      (edits) => findProblems(applyEdits(source, edits)),
      selection,
    );
  }
  return selection;
}

/** Lower is better. One error counts as much as 1000 warnings. */
function score(findings: readonly Finding[]): number {
  return findings.reduce((sum, { severity }) => sum + (severity === "error" ? 1000 : 1), 0);
}

function isBetter(after: readonly Finding[], before: readonly Finding[]): boolean {
  const isNew = (finding: Finding) => !before.some((old) => hasSameRuleAndSubject(old, finding));
  return (
    score(after) < score(before) &&
    !after.some((finding) => finding.severity === "error" && isNew(finding))
  );
}

type Candidate = readonly Edit[];

/** Returns a subject's candidate fixes, best first: the edits of its findings, and each rewrite of its probe. */
function listCandidates(
  subject: string,
  findings: readonly Finding[],
  rewrite: Rewrite | undefined,
): readonly Candidate[] {
  const own = findings.filter((item) => item.subject === subject);
  // Add time limits in a later round, after the other fixes have rewritten the call.
  const others = own.filter(({ rule }) => rule !== "PROBE017");
  const findingEdits = (others.length > 0 ? others : own).flatMap(({ edits }) => edits ?? []);
  const findingFixes = findingEdits.length === 0 ? [] : [findingEdits];
  // If a probe only lacks a time limit, do not rewrite its condition.
  const rewrites = others.length > 0 ? (rewrite?.candidates ?? []) : [];
  return rewrite?.isPreferred === true
    ? [...rewrites, ...findingFixes]
    : [...findingFixes, ...rewrites];
}

interface Proposal {
  readonly subject: string;
  readonly edits: Candidate;
}

/** Tries one candidate for each of several probes in one lint run, since probes do not affect each other. */
async function tryRound(
  proposals: readonly Proposal[],
  findProblems: (edits: Candidate) => Promise<readonly Finding[]>,
  selection: FixSelection,
): Promise<void> {
  if (proposals.length === 0) return;
  try {
    const after = await findProblems(proposals.flatMap(({ edits }) => edits));
    for (const proposal of proposals) selection.consider(proposal, after);
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    // One of the candidates breaks the file. Bisect to find it.
    const half = Math.ceil(proposals.length / 2);
    if (proposals.length === 1) return;
    await tryRound(proposals.slice(0, half), findProblems, selection);
    await tryRound(proposals.slice(half), findProblems, selection);
  }
}

/** Tracks each subject's best candidate: the first with the lowest score among those that add no error. */
class FixSelection {
  readonly #before: readonly Finding[];
  readonly #best = new Map<string, { readonly edits: Candidate; readonly remaining: number }>();

  constructor(before: readonly Finding[]) {
    this.#before = before;
  }

  isDone(subject: string): boolean {
    return this.#best.get(subject)?.remaining === 0;
  }

  consider({ subject, edits }: Proposal, after: readonly Finding[]): void {
    const isForSubject = (finding: Finding) => finding.subject === subject;
    const [current, previous] = [after.filter(isForSubject), this.#before.filter(isForSubject)];
    const remaining = score(current);
    const bestScore = this.#best.get(subject)?.remaining ?? score(previous);
    if (isBetter(current, previous) && remaining < bestScore)
      this.#best.set(subject, { edits, remaining });
  }

  listBySubject() {
    return [...this.#best].flatMap(([subject, { edits }]) =>
      edits.map((edit) => ({ edit, subject })),
    );
  }

  edits(): Candidate {
    return [...this.#best.values()].flatMap(({ edits }) => edits);
  }
}

function explainUnfixed(
  { subject, edits }: Finding,
  rewrites: readonly Rewrite[],
  file: string,
): string {
  const other = edits?.find(({ position }) => position.file !== file)?.position.file;
  if (other !== undefined) return `the fix belongs in ${other}; change it there`;
  const rewrite = rewrites.find((item) => item.subject === subject);
  if (rewrite?.obstacle !== undefined) {
    return `${rewrite.obstacle}, so it is not rewritten; change it yourself`;
  }
  return edits === undefined && (rewrite?.candidates.length ?? 0) === 0
    ? "the right fix depends on more than this file shows"
    : "none of the known fixes would be right here";
}
