/** Leaves room for an indent of six columns in a line of 110. */
const maxLineLength = 104;

/** Breaks a text into lines, and indents all but the first. */
export function wrapText(text: string): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(" ")) {
    if (line !== "" && line.length + word.length + 1 > maxLineLength) {
      lines.push(line);
      line = `  ${word}`;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  return [...lines, line];
}
