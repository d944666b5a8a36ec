import { visibleLines } from "@leaderlab/text";

/**
 * How each format escapes `#` and `:`. GitHub's runner treats any log line that starts with `::`,
 * and any `##[`, as a workflow command, whichever program printed it.
 */
const escapes = {
  table: ["\\x23", "\\x3a"],
  markdown: ["\\x23", "\\x3a"],
  tap: ["\\x23", "\\x3a"],
  github: ["\\x23", ":"],
  json: ["\\u0023", "\\u003a"],
  sarif: ["\\u0023", "\\u003a"],
  junit: ["&#35;", "&#58;"],
  html: ["&#35;", "&#58;"],
} as const satisfies { readonly [format: string]: readonly [hash: string, colon: string] };

/** Escapes GitHub workflow commands in a report, except for the annotations of the `github` format. */
export function withoutLogCommands(text: string, format: keyof typeof escapes): string {
  const [hash, colon] = escapes[format];
  return text.replaceAll("##[", `#${hash}[`).replace(/^([^\S\n]*):(?=:)/gm, `$1${colon}`);
}

/** Splits untrusted text into lines that are safe to print to a terminal or a CI log. */
export function logLines(text: string): readonly string[] {
  return visibleLines(text).map((line) => withoutLogCommands(line, "table"));
}
