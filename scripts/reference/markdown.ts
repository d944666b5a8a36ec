/**
 * Converts plain text to Markdown. Flags are formatted as code, and other markup characters are
 * escaped.
 */
export function toMarkdown(text: string): string {
  const code = /(`[^`]*`|(?<![\w-])--[a-z][\w.-]*\w)/;
  return text
    .split(code)
    .map((part, index) => {
      if (index % 2 === 0) return part.replace(/[*<]/g, "\\$&");
      return part.startsWith("`") ? part : `\`${part}\``;
    })
    .join("");
}

/** Renders a table whose cells are Markdown. */
export function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string) => text.replaceAll("|", "\\|").replace(/\s*\n\s*/g, " ");
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(" | ")} |`;
  return [line(header), `|${"---|".repeat(header.length)}`, ...rows.map(line)].join("\n");
}

/** Renders a fenced code block. */
export function codeBlock(lines: readonly string[]): string {
  return ["```", ...lines.map((line) => line.trimEnd()), "```"].join("\n");
}
