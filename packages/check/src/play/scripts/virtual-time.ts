/**
 * A part of a script that is terminated as a whole: the script itself, a command under `timeout`,
 * or a background job.
 */
interface Scope {
  readonly endsAtMs: number;
  isEnded: boolean;
}

/** Thrown when a command would start after its scope has timed out. */
export class ScopeEnded extends Error {}

/** The virtual clock of a running script. Time passes instantly. */
export class VirtualTime {
  #nowMs = 0;
  #scopes: readonly Scope[] = [];

  /** Milliseconds since the script started. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /**
   * Advances the clock, but not past the earliest deadline of a scope, which then times out.
   * Infinity always reaches a deadline, or ends the outermost scope.
   */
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

  /** Whether a scope has timed out, so that the running command must stop. */
  get isOver(): boolean {
    return this.#scopes.some(({ isEnded }) => isEnded);
  }

  /**
   * Runs a function with a timeout in virtual time. Returns its result, or "ended" if it timed out.
   */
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
