const names = [
  "etcd",
  "etcd-host",
  "etcd-port",
  "work",
  "name",
  "port",
  "folder",
  "backend",
  "backend-host",
  "backend-port",
  "template",
] as const;

/** One copy's value for each placeholder, by name. docs/guides/race.md explains them. */
export type PlaceholderValues = ReadonlyMap<string, string>;

/**
 * The placeholders that a program's arguments, environment variables and templates can contain, such as `{etcd}`.
 * `{port-2}` to `{port-9}` are further ports.
 */
export const placeholders: readonly string[] = names.map((name) => `{${name}}`);

/** Replaces the known placeholders in `text`, and leaves other braces alone. */
export function expandPlaceholders(text: string, values: PlaceholderValues): string {
  return text.replaceAll(
    /\{([a-z][a-z0-9-]*)\}/g,
    (placeholder, name: string) => values.get(name) ?? placeholder,
  );
}

/** Returns the names of the further ports that these texts use, such as `port-2`. */
export function findExtraPorts(texts: readonly string[]): readonly string[] {
  const found = texts.flatMap((text) => [...text.matchAll(/\{(port-[2-9])\}/g)]);
  return [...new Set(found.map(([, name = ""]) => name))];
}
