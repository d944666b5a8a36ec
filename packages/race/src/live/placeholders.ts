const names = ["etcd", "etcd-host", "etcd-port", "work", "name", "port", "folder"] as const;

/** One copy's value for each placeholder. docs/race.md explains them. */
export type PlaceholderValues = Readonly<Record<(typeof names)[number], string>>;

/** The placeholders that a program's arguments and environment variables can contain, such as `{etcd}`. */
export const placeholders: readonly string[] = names.map((name) => `{${name}}`);

/** Replaces the known placeholders in `text`, and leaves other braces alone. */
export function expandPlaceholders(text: string, values: PlaceholderValues): string {
  return text.replaceAll(/\{([a-z-]+)\}/g, (placeholder, name: keyof PlaceholderValues) =>
    names.includes(name) ? values[name] : placeholder,
  );
}
