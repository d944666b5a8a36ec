/** One requirement of a contract, in a form that any test runner can run. */
export interface ContractCase<Subject> {
  /** A stable identifier that a test runner can filter by, such as `states/LOCKED`. */
  readonly id: string;
  /** The requirement as a sentence, for use as a test title. */
  readonly name: string;
  /**
   * Resolves if the case passes. Otherwise rejects with a ContractError that says what happened
   * instead. Pass the test's `context` from node:test or Vitest to make a broken setup one failure:
   * the first case that meets it rejects, and the others are skipped.
   */
  run(
    subject: Subject,
    context?: { skip(reason: string): unknown; diagnostic?(message: string): unknown },
  ): Promise<void>;
}

/** A list of test cases. This package depends on no test runner, so loop over the cases in yours. */
export interface Contract<Subject> {
  readonly name: string;
  readonly cases: readonly ContractCase<Subject>[];
}

/** Thrown by a case that failed or was inconclusive. */
export class ContractError extends Error {
  override readonly name = "ContractError";
  /** True if the case could not be decided, rather than having failed. */
  readonly isInconclusive?: boolean;
}

/** Creates the error for a case that lacks the evidence to pass or fail. */
export function inconclusive(message: string): ContractError {
  return Object.assign(new ContractError(message), { isInconclusive: true });
}
