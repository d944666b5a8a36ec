const solvedKey = "leaderlab-solved-lessons";
const missedKey = "leaderlab-missed-lessons";
const weekMs = 7 * 86_400_000;

/** The lessons that were solved in this browser, and those that were guessed wrongly. Nothing leaves the browser. */
export class LessonProgress {
  /** What the browser refused to store; it lasts as long as the page. */
  readonly #unstored = new Map<string, readonly unknown[]>();

  get solved(): ReadonlySet<string> {
    return new Set(this.#read(solvedKey).filter((name) => typeof name === "string"));
  }

  /** The lessons whose last guess was wrong, a week ago or more. */
  get due(): ReadonlySet<string> {
    const old = [...this.#missed].filter(([, unixMs]) => unixNow() - unixMs >= weekMs);
    return new Set(old.map(([name]) => name));
  }

  get isNewReader(): boolean {
    return this.solved.size + this.due.size === 0;
  }

  markSolved(name: string): void {
    this.#write(solvedKey, [...new Set([...this.solved, name])]);
  }

  /** A right guess clears a wrong one only once that is due: repeating an answer that was just shown proves nothing. */
  markGuessed(name: string, isRight: boolean): void {
    const missed = this.#missed;
    if (!isRight) missed.set(name, unixNow());
    else if (this.due.has(name)) missed.delete(name);
    this.#write(missedKey, [...missed]);
  }

  get #missed(): Map<string, number> {
    const isEntry = (entry: unknown): entry is [string, number] =>
      Array.isArray(entry) && typeof entry[0] === "string" && typeof entry[1] === "number";
    return new Map(this.#read(missedKey).filter(isEntry));
  }

  /** Reads the storage each time, so that one tab does not overwrite what another has added. */
  #read(key: string): readonly unknown[] {
    try {
      const list: unknown =
        this.#unstored.get(key) ?? JSON.parse(localStorage.getItem(key) ?? "[]");
      return Array.isArray(list) ? list : [];
    } catch {
      return [];
    }
  }

  #write(key: string, list: readonly unknown[]): void {
    try {
      localStorage.setItem(key, JSON.stringify(list));
      this.#unstored.delete(key);
    } catch {
      this.#unstored.set(key, list);
    }
  }
}

function unixNow(): number {
  return Math.round(performance.timeOrigin + performance.now());
}
