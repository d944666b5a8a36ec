import {
  corePath,
  coreQuestions,
  formerCorePaths,
  resolveLessonName,
  type Score,
} from "../../src/course/curriculum.ts";
import { openingLesson } from "../../src/course/opening-lesson.ts";
import { StoredList } from "../ui/stored-list.ts";

const weekMs = 7 * 86_400_000;

/** Tracks guesses and solved lessons in localStorage. Nothing leaves the browser. */
export class LessonProgress {
  readonly #firstGuesses = new StoredList("localStorage", "leaderlab-first-guesses");
  readonly #solved = new StoredList("localStorage", "leaderlab-solved-lessons");
  readonly #missed = new StoredList("localStorage", "leaderlab-missed-lessons");
  readonly #answered = new StoredList("localStorage", "leaderlab-answered-lessons");

  get solved(): ReadonlySet<string> {
    return new Set(this.#solved.readStrings());
  }

  /** Whether the first guess in each lesson was correct. It is null if the reader skipped it. */
  get firstGuesses(): ReadonlyMap<string, boolean | null> {
    const isEntry = (entry: unknown): entry is [string, boolean | null] =>
      Array.isArray(entry) && typeof entry[0] === "string";
    return new Map(this.#firstGuesses.read().filter(isEntry));
  }

  /**
   * The lessons whose verdict the reader has seen. A merged lesson counts for its successor, except
   * on the core path, where that would score a question that was never asked.
   */
  get finished(): ReadonlySet<string> {
    const names = [...this.firstGuesses.keys(), ...this.solved];
    const successors = names.map(resolveLessonName).filter((name) => !corePath.includes(name));
    return new Set([...names, ...successors]);
  }

  /** The score on the core path, or undefined until all of its questions are finished. */
  get score(): Score | undefined {
    return this.#scoreOn(coreQuestions.map(({ lesson }) => lesson));
  }

  /** The questions of the core path that the reader has guessed, but never correctly. */
  get toRetry(): readonly string[] {
    const { firstGuesses } = this;
    const answered = this.#answered.readStrings();
    return corePath.filter((name) => firstGuesses.get(name) === false && !answered.includes(name));
  }

  /** The lessons of the core path that were solved from the landing page or a link to the result. */
  get toGuess(): readonly string[] {
    const { firstGuesses, solved } = this;
    const names = coreQuestions.map(({ lesson }) => lesson);
    return names.filter((name) => solved.has(name) && !firstGuesses.has(name));
  }

  /** The finished lessons of the core path whose task is not solved. */
  get toFix(): readonly string[] {
    const { finished, solved } = this;
    const names = coreQuestions.map(({ lesson }) => lesson);
    return names.filter((name) => finished.has(name) && !solved.has(name));
  }

  /** The score of a reader who finished the core path of an earlier version. */
  get formerScore(): Score | undefined {
    return formerCorePaths.map((questions) => this.#scoreOn(questions)).find(Boolean);
  }

  /**
   * The lessons that are due for review, because they were answered wrongly at least a week ago.
   */
  get due(): ReadonlySet<string> {
    const dueEntries = [...this.#missedLessons].filter(
      ([, unixMs]) => unixNow() - unixMs >= weekMs,
    );
    return new Set(dueEntries.map(([name]) => name));
  }

  /** Whether the reader has done nothing beyond the opening question. */
  get isNewReader(): boolean {
    const hasContinued = [...this.firstGuesses.keys()].some((name) => name !== openingLesson);
    return !hasContinued && this.solved.size + this.due.size === 0;
  }

  /** Records that the reader has seen a lesson's verdict. Only the first guess counts. */
  markFinished(name: string, isCorrect: boolean | null = null): void {
    const { firstGuesses } = this;
    if (!firstGuesses.has(name)) this.#firstGuesses.write([...firstGuesses, [name, isCorrect]]);
  }

  markSolved(name: string): void {
    this.#solved.write([...new Set([...this.solved, name])]);
  }

  /**
   * Records a guess. A correct guess only clears an earlier miss once that lesson is due for
   * review, because repeating an answer that was just shown proves nothing.
   */
  markGuessed(name: string, isCorrect: boolean): void {
    this.markFinished(name, isCorrect);
    if (isCorrect) this.#answered.write([...new Set([...this.#answered.readStrings(), name])]);
    const missedLessons = this.#missedLessons;
    if (!isCorrect) missedLessons.set(name, unixNow());
    else if (this.due.has(name)) missedLessons.delete(name);
    this.#missed.write([...missedLessons]);
  }

  #scoreOn(questions: readonly string[]): Score | undefined {
    const { finished, firstGuesses } = this;
    if (!questions.every((name) => finished.has(name))) return undefined;
    return questions.flatMap((name) => firstGuesses.get(name) ?? []);
  }

  get #missedLessons(): Map<string, number> {
    const isEntry = (entry: unknown): entry is [string, number] =>
      Array.isArray(entry) && typeof entry[0] === "string" && typeof entry[1] === "number";
    const entries = this.#missed.read().filter(isEntry);
    return new Map(entries.map(([name, unixMs]) => [resolveLessonName(name), unixMs]));
  }
}

function unixNow(): number {
  return Math.round(performance.timeOrigin + performance.now());
}
