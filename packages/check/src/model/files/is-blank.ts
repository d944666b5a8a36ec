import { hasLine } from "./has-line.ts";

/** Returns whether a file has nothing but white space, comments and YAML's document markers. */
export function isBlank(text: string): boolean {
  // `hasLine` only looks at the start of a line, so the indentation must not count towards it.
  return !hasLine(text.replace(/^[ \t\ufeff]+/gm, ""), /^(?![#;]|(?:---|\.\.\.)(?:\s+#|$))./);
}
