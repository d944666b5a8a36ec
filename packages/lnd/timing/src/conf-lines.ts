import { GoValueError, goTrimSpace, goUnquote } from "@leaderlab/golang";

/** One `name=value` line of an lnd.conf. */
export interface ConfLine {
  readonly name: string;
  /** The value, unquoted. */
  readonly value: string;
  /** The 1-based line number. */
  readonly line: number;
  /** The enclosing section, or an empty string before the first heading. */
  readonly section: string;
  /** The offsets of the whole entry in the source text. */
  readonly range: Span;
  readonly nameRange: Span;
  readonly valueRange: Span;
}

type Span = readonly [from: number, to: number];

/** The kinds of syntax error. */
export type ConfProblem =
  | { readonly kind: "section" | "emptySection" }
  | { readonly kind: "noEquals"; readonly text: string }
  | { readonly kind: "value"; readonly message: string };

/** A line that lnd would reject. */
export class ConfLineError extends Error {
  override readonly name = "ConfLineError";
  readonly problem: ConfProblem;
  readonly line: number;
  readonly range: Span;

  constructor(problem: ConfProblem, line: number, range: Span) {
    super(problem.kind);
    this.problem = problem;
    this.line = line;
    this.range = range;
  }
}

/** A parsed lnd.conf. */
export interface ConfLines {
  readonly lines: readonly ConfLine[];
  /** All sections in file order, including empty ones. */
  readonly sections: readonly string[];
}

/**
 * Parses an lnd.conf as lnd does: `[Section]` headings, `name=value` entries, and comments that
 * start with `;` or `#`. Throws ConfLineError at the first line that is none of these. Mirrors:
 * jessevdk/go-flags 1.4 IniParser.
 */
export function readConfLines(text: string): ConfLines {
  const lines: ConfLine[] = [];
  const sections = new Set([""]);
  let section = "";
  let from = 0;
  for (const [index, rawLine] of text.split("\n").entries()) {
    const trimmed = goTrimSpace(rawLine);
    const start = from + Math.max(0, rawLine.indexOf(trimmed));
    const range: Span = [start, start + trimmed.length];
    from += rawLine.length + 1;
    const fail = (problem: ConfProblem) => new ConfLineError(problem, index + 1, range);
    if (trimmed === "" || /^[;#]/.test(trimmed)) continue;
    if (trimmed.startsWith("[")) {
      if (!trimmed.endsWith("]")) throw fail({ kind: "section" });
      section = goTrimSpace(trimmed.slice(1, -1));
      if (section === "") throw fail({ kind: "emptySection" });
      sections.add(section);
      continue;
    }
    const equals = trimmed.indexOf("=");
    if (equals < 0) throw fail({ kind: "noEquals", text: trimmed });
    const name = goTrimSpace(trimmed.slice(0, equals));
    const rawValue = goTrimSpace(trimmed.slice(equals + 1));
    const valueStart = range[1] - rawValue.length;
    lines.push({
      name,
      value: unquoteOrThrow(rawValue, (message) => fail({ kind: "value", message })),
      line: index + 1,
      section,
      range,
      nameRange: [start, start + name.length],
      valueRange: [valueStart, range[1]],
    });
  }
  return { lines, sections: [...sections] };
}

/**
 * Unquotes a value that starts with a double quote, and returns any other value unchanged. Throws
 * GoValueError.
 */
export function unquoteIfPossible(text: string): string {
  return text.startsWith('"') ? goUnquote(text) : text;
}

function unquoteOrThrow(value: string, fail: (message: string) => ConfLineError): string {
  try {
    return unquoteIfPossible(value);
  } catch (error) {
    throw error instanceof GoValueError ? fail(error.message) : error;
  }
}
