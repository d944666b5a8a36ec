/** What a task offers: a plain value, or a value with a label. */
type Choice = string | number | boolean | { readonly says: string; readonly value?: unknown };

/** What choosing needs of a lesson. */
interface ChangeableLesson {
  readonly scenario: unknown;
  readonly task: {
    readonly change: Record<
      string,
      { readonly write: unknown } | { readonly choices: readonly Choice[] }
    >;
  };
}

/** What a choice is called, and its value in the scenario. */
export function readChoice(choice: Choice): { readonly says: string; readonly value: unknown } {
  if (typeof choice === "object") return { says: choice.says, value: choice.value };
  return { says: String(choice), value: choice };
}

/** The label of the value that the scenario has now; empty when no choice has that value. */
export function presentChoice({ scenario, task }: ChangeableLesson, path: string): string {
  const change = task.change[path];
  const present = valueAt(scenario, path.split("."));
  if (change === undefined || "write" in change) return String(present ?? "");
  const isPresent = ({ value }: { readonly value: unknown }) =>
    JSON.stringify(value) === JSON.stringify(present);
  return change.choices.map(readChoice).find(isPresent)?.says ?? "";
}

function valueAt(content: unknown, path: readonly string[]): unknown {
  return path.reduce(
    (inner, key) => (inner as Record<string, unknown> | undefined)?.[key],
    content,
  );
}
