import type { Problem } from "./problem.ts";

/** Why a flow has failed. Its message ends with the entries of `knownFailures` that would accept it. */
export class Failure extends Error {
  override readonly name = "Failure";
  // These are private, because a test runner prints an error's own properties.
  readonly #reason: string;
  readonly #entries: readonly string[];
  readonly #problem: Problem | undefined;

  constructor(reason: string, entries: readonly string[] = [], problem?: Problem) {
    const list = entries.map((entry) => JSON.stringify(entry)).join(", ");
    super(
      list ? `${reason}\nTo accept this for now, add to settings.knownFailures: ${list}` : reason,
    );
    this.#reason = reason;
    this.#entries = entries;
    this.#problem = problem;
    // A test runner prints the stack, whose frames would not help. Without any, it adds brackets.
    this.stack = `${this.name}: ${this.message}${/\n +at .*/.exec(this.stack ?? "") ?? ""}`;
  }

  /** The message without the advice on `knownFailures`. */
  get reason(): string {
    return this.#reason;
  }

  get entries(): readonly string[] {
    return this.#entries;
  }

  /** Set if the failure has one cause, which the reason does not explain yet. */
  get problem(): Problem | undefined {
    return this.#problem;
  }
}

/** Returns the text of whatever a flow or an adapter has thrown. */
export const readMessage = (error: unknown) =>
  String(Object(error).message ?? error).trim() || "an error without a message";

export const readFirstLine = (error: unknown) => readMessage(error).split("\n")[0]?.trim() ?? "";
