/** A requirement for a subject, for any test runner. */
export interface ContractCase<Subject> {
  /** Stable and made of names, so that a test runner can filter by it. */
  readonly id: string;
  /** A sentence that is true of a subject that fulfils the contract. */
  readonly name: string;
  /** Resolves when the case passes; rejects with a ContractError that says what was found instead. */
  run(subject: Subject): Promise<void>;
}

/** Cases as data: this package imports no test runner; loop over the cases in yours. */
export interface Contract<Subject> {
  readonly name: string;
  readonly cases: readonly ContractCase<Subject>[];
}

/** A case that did not pass. */
export class ContractError extends Error {
  override readonly name = "ContractError";
  /** True if the case could not be decided, rather than having failed. */
  readonly isInconclusive?: boolean;
}

/** Creates the error for a case that lacks the evidence to pass or fail. */
export function inconclusive(message: string): ContractError {
  return Object.assign(new ContractError(message), { isInconclusive: true });
}
