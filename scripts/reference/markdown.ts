/** Plain text as Markdown: flags become code, and nothing else is read as markup. */
export function prose(text: string): string {
  const code = /(`[^`]*`|(?<![\w-])--[a-z][\w.-]*\w)/;
  return text
    .split(code)
    .map((part, index) => {
      if (index % 2 === 0) return part.replace(/[*<]/g, "\\$&");
      return part.startsWith("`") ? part : `\`${part}\``;
    })
    .join("");
}

/** A table whose cells are Markdown. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string) => text.replaceAll("|", "\\|").replace(/\s*\n\s*/g, " ");
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(" | ")} |`;
  return [line(head), `|${"---|".repeat(head.length)}`, ...rows.map(line)].join("\n");
}

/** A block of code. */
export function codeBlock(lines: readonly string[]): string {
  return ["```", ...lines.map((line) => line.trimEnd()), "```"].join("\n");
}
