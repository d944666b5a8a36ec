/** The stable code of each way to fail a flow, and the words that report it. */
const problemWords = {
  UNPAID_REPORTED_PAID: "an unpaid invoice was reported as paid",
  NOT_SENT: "an accepted on-chain withdrawal was not sent",
  OVERDRAWN: "a user is overdrawn",
  APP_LOSES: "the app loses",
  USERS_LOSE: "the users lose",
  WRONG_USER: "the wrong user has the money",
  CHANGED_LATER: "a balance changed later",
  NOT_CREDITED: "no deposit was credited",
  DEPOSIT_CANCELED: "the app canceled a deposit's invoice",
  FUNDS_LOCKED: "a user can no longer withdraw",
  PAID_TOO_MUCH: "the app has paid too much",
  WRONG_STATUS: "a trade has the wrong status",
  STILL_HELD: "a trade that has ended still holds its payment",
  UNAUTHORIZED: "the wrong user has decided a trade",
  STEP_FAILED: "a step failed",
} as const;

export type ProblemCode = keyof typeof problemWords;

/** Something that the app has done wrong. */
export interface Problem {
  readonly code: ProblemCode;
  /** How much is lost. */
  readonly sats?: number;
  /** The step that has failed, such as `withdraw`. */
  readonly step?: string;
  /** The first line of that step's error. */
  readonly error?: string;
  /** What was observed, such as the balances. */
  readonly facts: string;
}

/** Thrown by a step that has found a problem. */
export class ProblemError extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(describeProblem(problem));
    this.problem = problem;
  }
}

/** Returns the error for a request that has not had its effect. */
export const toStepError = (step: string, facts: string) =>
  new ProblemError({ code: "STEP_FAILED", step, error: facts, facts });

export const describeProblem = ({ code, sats, facts }: Problem) =>
  `${problemWords[code]}${sats === undefined ? "" : ` ${sats} sat`}: ${facts}`;

/** Returns the names that `knownFailures` accepts for a problem. A report prints the first. */
export function nameProblem(problem: Problem): string[] {
  const { code, sats, step, error } = problem;
  const detail = sats ?? step;
  return [detail === undefined ? code : `${code} ${detail}`, error ?? []].flat();
}
