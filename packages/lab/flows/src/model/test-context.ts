/** The parts of a test's context in node:test or Vitest that a case uses. */
export interface TestContext {
  skip(reason: string): unknown;
  diagnostic?(message: string): unknown;
  todo?(reason: string): unknown;
  /** Aborts when the test runner gives up on the test. */
  readonly signal?: AbortSignal;
}
