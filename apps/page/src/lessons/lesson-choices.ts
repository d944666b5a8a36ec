/** An option in a task: a plain value, or a value with a label (`says`). */
type Choice = string | number | boolean | LabelledChoice;

interface LabelledChoice {
  readonly says: string;
  readonly value?: unknown;
  /** Other settings that the choice needs, keyed by path. */
  readonly also?: Readonly<Record<string, unknown>>;
}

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
 * Returns the headline of a solved task. It names the lesson's fix, so there is none if the reader
 * has met the goals in another way, such as with their own lnd.conf.
 */
export function describeResult(
  task: { readonly solution: Readonly<Record<string, string | number>>; readonly result?: string },
  chosen: Readonly<Record<string, string | number>>,
): string | undefined {
  const usesFix = Object.entries(task.solution).every(([path, choice]) => chosen[path] === choice);
  return usesFix ? task.result : undefined;
}

function valueAt(content: unknown, path: readonly string[]): unknown {
  return path.reduce(
    (inner, key) => (inner as Record<string, unknown> | undefined)?.[key],
    content,
  );
}
