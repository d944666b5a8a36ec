/**
 * Indents compact JSON the way lncli prints it: one member or item per line, two spaces after each
 * colon, and empty arrays and objects on one line. Go's protojson varies the number of spaces after
 * a colon between builds, and the recorded build of lnd's master printed two.
 */
export function indentJson(text: string, indent: string): string {
  let depth = 0;
  const newLine = () => `\n${indent.repeat(depth)}`;
  return text.replace(token, (found) => {
    switch (found) {
      case "{":
      case "[":
        depth += 1;
        return found + newLine();
      case "}":
      case "]":
        depth -= 1;
        return newLine() + found;
      case ",":
        return found + newLine();
      case ":":
        return ":  ";
      default:
        return found;
    }
  });
}

/** Matches a string, an empty array or object, or one punctuation character. */
const token = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]/g;
