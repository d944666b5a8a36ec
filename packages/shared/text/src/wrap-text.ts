import stringWidth from "fast-string-width";

/** Matches the start of a shell command in a message. */
const commandStart =
  /\(?(?:(?:npx --no )?leaderlab [a-z]|timeout \d+ [a-z]{4}|helm (?:template|dependency)|lncli (?:state|getinfo) [|>]|(?:lncli|curl|wget|grpcurl|grep|jq) -)\S*/;
/** A command's arguments run up to the punctuation that ends its clause. */
const commandArguments = /(?:(?<![^ ./][.,;:]) (?:'[^']*'|"[^"]*"|\S)+)*/;
const position = /^[^:]+:\d+:\d+:\S*/;
const quantity = /\(?[\d.]+ (?:ms|s|min|h|%)(?!\w)\S*/;
const word = /(?:`[^`]*`|\S)+/;

/** Matches a run of spaces, and the text after it that must stay on one line. */
const unbreakable = new RegExp(
  `(\\s*)(${position.source}|${commandStart.source}${commandArguments.source}|${quantity.source}|${word.source})`,
  "g",
);

/** Returns the number of terminal columns that a text takes. A tab counts as one. */
export function displayWidth(text: string): number {
  return stringWidth(text, { tabWidth: 1 });
}

/**
 * Wraps each line of a text at word boundaries, or not at all without a `width`. Continuation lines
 * are indented by `hangingIndent` more than the first. Shell commands, text in backticks and
 * `file:line:column:` prefixes are never broken, so that they can be copied.
 */
export function wrapText(text: string, width = Infinity, hangingIndent = 2): string {
  return text.replace(/.+/g, (paragraph) => {
    if (displayWidth(paragraph) <= width) return paragraph;
    const margin = " ".repeat(paragraph.search(/\S|$/) + hangingIndent);
    const lines: string[] = [];
    let line = "";
    for (const [, gap = "", part = ""] of paragraph.trimEnd().matchAll(unbreakable)) {
      // GitHub Actions treats a line that starts with `::` as a workflow command.
      if (line !== "" && !part.startsWith("::") && displayWidth(line + gap + part) > width) {
        lines.push(line);
        line = margin + part;
      } else line += gap + part;
    }
    return [...lines, line].join("\n");
  });
}
