/** The rest of a longer line does not help to recognise a file. */
const widest = 1000;

/**
 * Whether a line of a text matches, for detecting kinds of files. The pattern gets one line at a time, and only the
 * beginning of a long one, so that no text makes it slow.
 */
export function hasLine(text: string, pattern: RegExp): boolean {
  for (let from = 0; from < text.length; ) {
    const found = text.indexOf("\n", from);
    const end = found < 0 ? text.length : found;
    if (end > from && pattern.test(text.slice(from, Math.min(end, from + widest)).trimEnd())) {
      return true;
    }
    from = end + 1;
  }
  return false;
}
