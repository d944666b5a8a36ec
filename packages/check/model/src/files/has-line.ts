/** The start of a line is enough to detect a file's format. */
const maxLineLength = 1000;

/**
 * Returns whether any line of a text matches a pattern. The pattern sees one line at a time, and
 * only the start of a long one, so no input can make it slow.
 */
export function hasLine(text: string, pattern: RegExp): boolean {
  for (let from = 0; from < text.length;) {
    const newlineIndex = text.indexOf("\n", from);
    const end = newlineIndex < 0 ? text.length : newlineIndex;
    if (
      end > from &&
      pattern.test(text.slice(from, Math.min(end, from + maxLineLength)).trimEnd())
    ) {
      return true;
    }
    from = end + 1;
  }
  return false;
}
