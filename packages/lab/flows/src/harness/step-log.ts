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
  /** The step of each error, which a repeated request may have replaced in `#steps`. */
  readonly #failures = new WeakMap<object, Step>();
  #omittedCount = 0;

  /** Takes a step, and notes how it ends. */
  async take<T>(name: string, text: string, act: () => Promise<T>): Promise<T> {
    const step: Step = { name, text, state: "pending" };
    this.#add(step);
    try {
      const result = await act();
      step.state = "done";
      return result;
    } catch (error) {
      this.#fail(step, error);
      throw error;
    }
  }

  /** Notes the failure of a request that is no step of the flow. Repeated ones count once. */
  addFailure(name: string, text: string, error: unknown): void {
    const earlier = this.#steps.find((step) => step.text === text);
    this.#fail(earlier ?? this.#add({ name, text, state: "pending" }), error);
  }

  /** Whether an error has come from one of the steps. */
  has(error: unknown): boolean {
    return this.#find(error) !== undefined;
  }

  /** Returns the problem behind an error that has ended a flow. */
  toProblem(error: unknown): Problem {
    if (error instanceof ProblemError) return error.problem;
    const step = this.#find(error);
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

  #add(step: Step): Step {
    if (this.#steps.push(step) > maxSteps && this.#steps.shift()) this.#omittedCount += 1;
    return step;
  }

  #fail(step: Step, error: unknown): void {
    step.state = { error };
    this.#failures.set(Object(error), step);
  }

  #find(error: unknown): Step | undefined {
    const isCause = ({ state }: Step) => typeof state === "object" && state.error === error;
    return this.#failures.get(Object(error)) ?? this.#steps.find(isCause);
  }
}
