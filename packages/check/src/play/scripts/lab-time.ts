/** A part of a script that is ended as a whole: the script itself, what `timeout` limits, a background job. */
interface Scope {
  readonly endsAtMs: number;
  isEnded: boolean;
}

/** Thrown where a command would begin after its scope has ended. */
export class ScopeEnded extends Error {}

/** The time inside a script that is played. It passes at once. */
export class LabTime {
  #nowMs = 0;
  #scopes: readonly Scope[] = [];

  /** Since the script's start. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Lets time pass, at most until a scope's end. Infinity: until then, or else forever, which ends the outermost. */
  pass(ms: number): void {
    if (this.isOver) return;
    const untilMs = this.#nowMs + ms;
    const next = this.#scopes.reduce<Scope | undefined>(
      (first, scope) => (first !== undefined && first.endsAtMs <= scope.endsAtMs ? first : scope),
      undefined,
    );
    if (next !== undefined && next.endsAtMs <= untilMs) next.isEnded = true;
    this.#nowMs = Math.min(untilMs, next?.endsAtMs ?? untilMs);
  }

  /** Whether what runs has to end. */
  get isOver(): boolean {
    return this.#scopes.some(({ isEnded }) => isEnded);
  }

  /** Runs something for at most this long. Returns whether it was ended, and otherwise its result. */
  async within<T>(limitMs: number, run: () => Promise<T>): Promise<T | "ended"> {
    const scope: Scope = { endsAtMs: this.#nowMs + limitMs, isEnded: false };
    this.#scopes = [...this.#scopes, scope];
    try {
      const result = await run();
      return scope.isEnded ? "ended" : result;
    } catch (error) {
      if (error instanceof ScopeEnded && scope.isEnded) return "ended";
      throw error;
    } finally {
      this.#scopes = this.#scopes.filter((one) => one !== scope);
    }
  }
}
