import { memoize, SourceError, type SourceText } from "@leaderlab/check-model";
import { type ConfigText, configText, type Word } from "../text/config-text.ts";

/** One word of a line. */
export type HaproxyWord = Word;

/** A line that is neither empty nor only a comment. */
export interface HaproxyLine {
  readonly words: readonly HaproxyWord[];
  readonly from: number;
  /** The offset after the last word, before any comment. */
  readonly to: number;
  /** Where the next line begins, or the end of the text. */
  readonly nextFrom: number;
  readonly indent: string;
}

/** A section, such as `global`, `defaults`, `frontend`, `backend` or `listen`. */
export interface HaproxySection {
  readonly kind: string;
  readonly name: string | undefined;
  readonly head: HaproxyLine;
  readonly lines: readonly HaproxyLine[];
  /** The `defaults` section that applies: the one given by `from`, or else the last one before it. */
  readonly defaults: HaproxySection | undefined;
}

/** A parsed HAProxy configuration. */
export interface HaproxyFile extends ConfigText {
  readonly sections: readonly HaproxySection[];
}

const sectionKinds =
  /^(global|defaults|frontend|backend|listen|userlist|peers|resolvers|mailers|cache|program|http-errors|ring|log-forward|log-profile|fcgi-app|crt-store|traces|acme)$/;

/** Parses a configuration. Throws a SourceError for an unclosed quote or a line outside any section. */
export function readHaproxy(source: SourceText): HaproxyFile {
  const file = configText(source);
  const sections: (HaproxySection & { lines: HaproxyLine[] })[] = [];
  const findDefaults = (words: readonly HaproxyWord[]) => {
    const at = words.findIndex(({ text }) => text === "from");
    const defaults = sections.filter(({ kind }) => kind === "defaults");
    if (at < 0) return defaults.at(-1);
    const name = words[at + 1] ?? words[at];
    const found = defaults.findLast((item) => item.name === name?.text);
    if (found !== undefined || name === undefined) return found;
    const message = `no earlier defaults section is called ${name.text}`;
    throw new SourceError(message, file.at(name.from, name.to));
  };
  for (const line of readLines(file)) {
    const [first, second] = line.words;
    if (first === undefined) continue;
    if (sectionKinds.test(first.text)) {
      const name = second?.text === "from" ? undefined : second?.text;
      const defaults = findDefaults(line.words.slice(1));
      sections.push({ kind: first.text, name, head: line, lines: [], defaults });
      continue;
    }
    const section = sections.at(-1);
    if (section !== undefined) section.lines.push(line);
    else if (!first.text.startsWith(".")) {
      throw new SourceError(
        `${JSON.stringify(first.text)} is before the first section (global, defaults, frontend …)`,
        file.at(first.from, first.to),
      );
    }
  }
  return { ...file, sections };
}

/** Returns the lines of a section's defaults, followed by its own. */
export function linesWithDefaults(section: HaproxySection): readonly HaproxyLine[] {
  const { defaults, lines } = section;
  return [...(defaults === undefined ? [] : linesWithDefaults(defaults)), ...lines];
}

const indexByKind = memoize(({ sections }: HaproxyFile) =>
  Map.groupBy(sections, ({ kind }) => kind),
);

/** Returns the sections of one kind, such as `global`. */
export const listSections = (file: HaproxyFile, kind: string): readonly HaproxySection[] =>
  indexByKind(file).get(kind) ?? [];

export function startsWith({ words }: HaproxyLine, ...first: readonly string[]): boolean {
  return first.every((text, index) => words[index]?.text === text);
}

/** Returns the effective setting: the last line that starts with these words, including `defaults`. */
export function lastLine(
  section: HaproxySection,
  ...first: readonly string[]
): HaproxyLine | undefined {
  return linesWithDefaults(section).findLast((line) => startsWith(line, ...first));
}

function* readLines(file: ConfigText): Iterable<HaproxyLine> {
  const { text } = file;
  for (let lineFrom = 0; lineFrom < text.length;) {
    const words: HaproxyWord[] = [];
    const indent = /^[ \t]*/.exec(text.slice(lineFrom, lineFrom + 200))?.[0] ?? "";
    let offset = lineFrom;
    for (;;) {
      while (/[ \t\r]/.test(text[offset] ?? "")) offset += 1;
      if (/^[\n#]?$/.test(text[offset] ?? "")) break;
      const word = readWord(file, offset);
      words.push(word);
      offset = word.to;
    }
    const end = text.indexOf("\n", offset);
    const nextFrom = end < 0 ? text.length : end + 1;
    const [first, last] = [words[0], words.at(-1)];
    if (first !== undefined && last !== undefined) {
      yield { words, from: first.from, to: last.to, nextFrom, indent };
    }
    lineFrom = nextFrom;
  }
}

function readWord({ text, at }: ConfigText, from: number): HaproxyWord {
  let offset = from;
  let value = "";
  let quote = "";
  for (;;) {
    const char = text[offset];
    if (char === undefined || char === "\n") {
      if (quote === "") break;
      throw new SourceError(`a ${quote} is not closed on its line`, at(from, offset));
    }
    if (quote === "" && /[ \t\r#]/.test(char)) break;
    if (char === quote) quote = "";
    else if (quote === "" && (char === '"' || char === "'")) quote = char;
    else if (char === "\\" && quote !== "'") {
      const next = text[offset + 1];
      if (next === undefined || next === "\n") break;
      // Before any other character the backslash stays, as in `\s` of a regular expression.
      value += escapes[next] ?? `${char}${next}`;
      offset += 1;
    } else value += char;
    offset += 1;
  }
  return { text: value, from, to: Math.max(offset, from + 1) };
}

const escapes: { readonly [char: string]: string } = {
  n: "\n",
  r: "\r",
  t: "\t",
  ...Object.fromEntries([..." \\#'\"$"].map((char) => [char, char])),
};
