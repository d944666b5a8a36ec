const solvedKey = "leaderlab-solved-lessons";
const missedKey = "leaderlab-missed-lessons";
const weekMs = 7 * 86_400_000;

/** Tracks solved lessons and wrong guesses in localStorage. Nothing leaves the browser. */
export class LessonProgress {
  /** A fallback for values that localStorage rejected. It lasts until the page closes. */
  readonly #fallback = new Map<string, readonly unknown[]>();

  get solved(): ReadonlySet<string> {
    return new Set(this.#read(solvedKey).filter((name) => typeof name === "string"));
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

  get isNewReader(): boolean {
    return this.solved.size + this.due.size === 0;
  }

  markSolved(name: string): void {
    this.#write(solvedKey, [...new Set([...this.solved, name])]);
  }

  /**
   * Records a guess. A correct guess only clears an earlier miss once that lesson is due for
   * review, because repeating an answer that was just shown proves nothing.
   */
  markGuessed(name: string, isCorrect: boolean): void {
    const missedLessons = this.#missedLessons;
    if (!isCorrect) missedLessons.set(name, unixNow());
    else if (this.due.has(name)) missedLessons.delete(name);
    this.#write(missedKey, [...missedLessons]);
  }

  get #missedLessons(): Map<string, number> {
    const isEntry = (entry: unknown): entry is [string, number] =>
      Array.isArray(entry) && typeof entry[0] === "string" && typeof entry[1] === "number";
    return new Map(this.#read(missedKey).filter(isEntry));
  }

  /** Reads localStorage every time, so that one tab does not overwrite another's additions. */
  #read(key: string): readonly unknown[] {
    try {
      const list: unknown =
        this.#fallback.get(key) ?? JSON.parse(localStorage.getItem(key) ?? "[]");
      return Array.isArray(list) ? list : [];
    } catch {
      return [];
    }
  }

  #write(key: string, list: readonly unknown[]): void {
    try {
      localStorage.setItem(key, JSON.stringify(list));
      this.#fallback.delete(key);
    } catch {
      this.#fallback.set(key, list);
    }
  }
}

function unixNow(): number {
  return Math.round(performance.timeOrigin + performance.now());
}
