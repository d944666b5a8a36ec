import { hasLine } from "./has-line.ts";

/** Returns whether a file has nothing but white space, comments and YAML's document markers. */
export function isBlank(text: string): boolean {
  // Strip the indentation, because `hasLine` only sees the first 1000 characters of a line.
  return !hasLine(text.replace(/^[^\S\r\n]+/gm, ""), /^(?![#;]|(?:---|\.\.\.)(?:\s+#|$))./);
}
