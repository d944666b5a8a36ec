/** An option in a task: a plain value, or a value with a label (`says`). */
type Choice = string | number | boolean | LabelledChoice;

interface LabelledChoice {
  readonly says: string;
  readonly value?: unknown;
  /** Other settings that the choice needs, keyed by path. */
  readonly also?: Readonly<Record<string, unknown>>;
}

/** The labels of the chosen options, keyed by path in the scenario. */
export type Choices = Readonly<Record<string, string | number>>;

/** The parts of a lesson that its task's choices depend on. */
interface ChangeableLesson {
  readonly scenario: unknown;
  readonly task: {
    readonly change: Record<
      string,
      { readonly write: unknown } | { readonly choices: readonly Choice[] }
    >;
  };
}

/** Returns a choice's label and its value in the scenario. */
export function readChoice(choice: Choice): LabelledChoice {
  if (typeof choice === "object") return choice;
  return { says: String(choice), value: choice };
}

/**
 * Returns the label of the scenario's current value, or an empty string if no choice has that
 * value.
 */
export function currentChoice({ scenario, task }: ChangeableLesson, path: string): string {
  const change = task.change[path];
  const current = valueAt(scenario, path.split("."));
  if (change === undefined || "write" in change) return String(current ?? "");
  const isCurrent = ({ value }: LabelledChoice) =>
    JSON.stringify(value) === JSON.stringify(current);
  return change.choices.map(readChoice).find(isCurrent)?.says ?? "";
}

/**
 * Compares the reader's choices with the lesson's fix: `exact` if they are the same, `more` if they
 * change other settings too, and `other` if they lack it. Any command counts as the lesson's own.
 */
export function compareWithSolution(
  lesson: ChangeableLesson & { readonly task: { readonly solution: Choices } },
  chosen: Choices,
): "exact" | "more" | "other" {
  const { change, solution } = lesson.task;
  const differing = Object.entries(change).filter(
    ([path, options]) =>
      "choices" in options &&
      String(chosen[path]) !== String(solution[path] ?? currentChoice(lesson, path)),
  );
  if (differing.length === 0) return "exact";
  return differing.some(([path]) => path in solution) ? "other" : "more";
}

function valueAt(content: unknown, path: readonly string[]): unknown {
  return path.reduce(
    (inner, key) => (inner as Record<string, unknown> | undefined)?.[key],
    content,
  );
}
