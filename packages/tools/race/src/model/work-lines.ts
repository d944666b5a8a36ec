/** The output lines with which a program announces that it starts and stops working. */
export interface WorkMarkers {
  /** A substring or regular expression that marks the start of work. */
  readonly begins: string | RegExp;
  /** A substring or regular expression that marks the end of work. Default: the copy works until its process exits. */
  readonly ends?: string | RegExp | undefined;
}

/** The default markers, `working=true` and `working=false`. */
export const defaultMarkers: WorkMarkers = { begins: "working=true", ends: "working=false" };

/** Returns the kind of event that a line announces, if any. A line that matches both markers counts as the end of work. */
export function classifyLine(
  line: string,
  { begins, ends }: WorkMarkers,
): "begins" | "rests" | undefined {
  if (ends !== undefined && matches(line, ends)) return "rests";
  return matches(line, begins) ? "begins" : undefined;
}

/** Returns true if the line contains the substring or matches the regular expression. */
export function matches(line: string, pattern: string | RegExp): boolean {
  return typeof pattern === "string" ? line.includes(pattern) : line.search(pattern) >= 0;
}

const quotedLineCount = 10;
const maxQuotedLength = 200;

/** Formats the end of a copy's output for an error message. */
export function quoteLastLines(lines: readonly { readonly text: string }[]): string {
  return lines
    .slice(-quotedLineCount)
    .map(
      ({ text }) =>
        `  ${text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text}`,
    )
    .join("\n");
}
