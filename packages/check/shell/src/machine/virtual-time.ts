/** What a timeout terminates: the whole script, a command under `timeout`, or a background job. */
interface Scope {
  readonly endsAtMs: number;
  hasTimedOut: boolean;
}

/** Thrown when a command would start after its scope has timed out. */
export class ScopeTimeoutError extends Error {}

/** The virtual clock of a running script. Time passes instantly. */
export class VirtualTime {
  #nowMs = 0;
  #dueMs = 0;
  #scopes: readonly Scope[] = [];

  get nowMs(): number {
    return this.#nowMs;
  }

  /** When the latest wait would have ended, had no timeout interrupted it. */
  get dueMs(): number {
    return this.#dueMs;
  }

  /**
   * Advances the clock, but not past the earliest deadline of a scope, which then times out.
   * Infinity always reaches a deadline, or ends the outermost scope.
   */
  pass(ms: number): void {
    if (this.hasExpired) return;
    const untilMs = this.#nowMs + ms;
    this.#dueMs = untilMs;
    const earliestScope = this.#scopes.reduce<Scope | undefined>(
      (first, scope) => (first !== undefined && first.endsAtMs <= scope.endsAtMs ? first : scope),
      undefined,
    );
    if (earliestScope !== undefined && earliestScope.endsAtMs <= untilMs)
      earliestScope.hasTimedOut = true;
    this.#nowMs = Math.min(untilMs, earliestScope?.endsAtMs ?? untilMs);
  }

  /** Whether a scope has timed out, so that the running command must stop. */
  get hasExpired(): boolean {
    return this.#scopes.some(({ hasTimedOut }) => hasTimedOut);
  }

  /** Runs a function with a timeout in virtual time. Returns its result, or "timeout" if it timed out. */
  async within<T>(limitMs: number, run: () => Promise<T>): Promise<T | "timeout"> {
    const scope: Scope = { endsAtMs: this.#nowMs + limitMs, hasTimedOut: false };
    this.#scopes = [...this.#scopes, scope];
    try {
      const result = await run();
      return scope.hasTimedOut ? "timeout" : result;
    } catch (error) {
      if (error instanceof ScopeTimeoutError && scope.hasTimedOut) return "timeout";
      throw error;
    } finally {
      this.#scopes = this.#scopes.filter((item) => item !== scope);
    }
  }
}
