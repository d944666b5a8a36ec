import { visibleText } from "@leaderlab/text";
import type { Terminal } from "./terminal.ts";

/**
 * The control sequences that commands use on purpose: newlines, tabs, colours and progress-line
 * redraws.
 */
const allowedSequences = {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what the commands write.
  coloured: /(\r?\n|\t|\u001b\[(?:1|2|22|3[1236]|39)m)/,
  plain: /(\r?\n|\t)/,
  // biome-ignore lint/suspicious/noControlCharactersInRegex: see above.
  progress: /(\r?\n|\t|^\r\u001b\[K)/,
} as const;

/** lncli prints these errors on standard output, and they repeat its arguments. */
export const usageError = /^Incorrect Usage/;

/**
 * Wraps a terminal so that untrusted text (etcd keys, files, requests) cannot control it. Control
 * characters are printed as escapes such as `\x1b`, and JSON output stays valid. `rawStdout` leaves
 * standard output unchanged, except for a usage error.
 */
export function createEscapingTerminal(terminal: Terminal, { rawStdout = false } = {}): Terminal {
  const allowedPattern = terminal.hasColor ? allowedSequences.coloured : allowedSequences.plain;
  return {
    ...terminal,
    out: (text) =>
      terminal.out(
        rawStdout && !usageError.test(text) ? text : escapeControls(text, allowedPattern),
      ),
    err: (text) =>
      terminal.err(
        escapeControls(
          text,
          terminal.isStderrTty ? allowedSequences.progress : allowedSequences.plain,
        ),
      ),
  };
}

function escapeControls(text: string, allowedPattern: RegExp): string {
  return text
    .split(allowedPattern)
    .map((part, index) =>
      index % 2 === 1 ? part : visibleText(part.replace(c1Controls, jsonEscape)),
    )
    .join("");
}

/** DEL and the C1 control characters, which JSON.stringify does not escape. */
const c1Controls = /[\u007f-\u009f]/g;
const jsonEscape = (character: string) =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;

/**
 * Escapes control characters, including newlines, in every string of a value. This stops data from
 * etcd from forging output lines.
 */
export function escapeStrings<T>(value: T): T {
  const visit = (part: unknown): unknown => {
    if (typeof part === "string") return visibleText(part);
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== "object" || part === null) return part;
    return Object.fromEntries(
      Object.entries(part).map(([name, field]) => [visibleText(name), visit(field)]),
    );
  };
  return visit(value) as T;
}
