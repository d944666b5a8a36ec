/**
 * Indents compact JSON the way lncli prints it: one member or item per line, two spaces after each
 * colon, and empty arrays and objects on one line. Go's protojson varies the number of spaces after
 * a colon between builds, and the recorded build of lnd's master printed two.
 */
export function indentJson(text: string, indent: string): string {
  let depth = 0;
  const newLine = () => `\n${indent.repeat(depth)}`;
  return text.replace(tokenPattern, (match) => {
    switch (match) {
      case "{":
      case "[":
        depth += 1;
        return match + newLine();
      case "}":
      case "]":
        depth -= 1;
        return newLine() + match;
      case ",":
        return match + newLine();
      case ":":
        return ":  ";
      default:
        return match;
    }
  });
}

/** Matches a string, an empty array or object, or one punctuation character. */
const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]/g;
