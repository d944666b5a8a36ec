import { readFirstLine, readMessage } from "../model/failure.ts";
import { type Problem, ProblemError } from "../model/problem.ts";

/** How many steps a report shows. */
const maxSteps = 8;

interface Step {
  readonly name: string;
  readonly text: string;
  state: "pending" | "done" | { readonly error: unknown };
}

/** The latest steps that a run has taken, for the report of a failure. */
export class StepLog {
  readonly #steps: Step[] = [];
  #omittedCount = 0;

  /** Takes a step, and notes how it ends. */
  async take<T>(name: string, text: string, act: () => Promise<T>): Promise<T> {
    const step: Step = { name, text, state: "pending" };
    if (this.#steps.push(step) > maxSteps && this.#steps.shift()) this.#omittedCount += 1;
    try {
      const result = await act();
      step.state = "done";
      return result;
    } catch (error) {
      step.state = { error };
      throw error;
    }
  }

  /** Returns the problem behind an error that has ended a flow. */
  toProblem(error: unknown): Problem {
    if (error instanceof ProblemError) return error.problem;
    const step = this.#steps.find(
      ({ state }) => typeof state === "object" && state.error === error,
    );
    return {
      code: "STEP_FAILED",
      step: step?.name ?? "run",
      error: readFirstLine(error),
      facts: `${step?.text ?? "the flow's own code"}: ${readMessage(error)}`,
    };
  }

  /** Returns a line for each step. */
  describe(): string[] {
    return this.#steps.map(({ text, state }, index) => {
      const failure = typeof state === "object" && `, which fails: ${readFirstLine(state.error)}`;
      const end = failure || (state === "pending" ? ", which has not ended" : "");
      return `${this.#omittedCount + index + 1}. ${text}${end}`;
    });
  }
}
