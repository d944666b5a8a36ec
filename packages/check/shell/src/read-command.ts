import {
  findShellCall,
  type ParsedProbe,
  type Range,
  type ScriptText,
} from "@leaderlab/check-model";

/** A command line that systemd or keepalived splits into words itself, without a shell. */
export interface ParsedCommand extends Pick<ParsedProbe, "script"> {
  readonly argv: readonly string[];
}

interface SplitWord {
  readonly text: string;
  /** The offset of the text after any opening quote. Undefined if the word is made of several parts. */
  readonly start: number | undefined;
}

/**
 * Splits a command line into words. Returns undefined if a quote is not closed. The script of `sh
 * -c` keeps its position in the file.
 */
export function readCommand(text: ScriptText, [from, to]: Range): ParsedCommand | undefined {
  const words = splitWords(text.text.slice(from, to), from);
  if (words === undefined || words.length === 0) return undefined;
  const argv = words.map((word) => word.text);
  const shell = findShellCall(argv);
  const { text: script = "", start } = words[shell?.index ?? -1] ?? {};
  if (shell === undefined || start === undefined) return { argv };
  const nestedScript = text.within(script, start, (replacement) =>
    /['"\n]/.test(replacement) ? undefined : replacement,
  );
  return { argv, script: { text: nestedScript, shell: shell.shell } };
}

/** Matches a single-quoted, double-quoted or unquoted part of a word. */
const wordPart = /'([^']*)'|"((?:[^"\\]|\\.)*)"|((?:[^\s'"\\]|\\[\s\S])+)/y;

function splitWords(line: string, offset: number): readonly SplitWord[] | undefined {
  const words: SplitWord[] = [];
  let isInWord = false;
  for (let cursor = 0; cursor < line.length;) {
    if (/\s/.test(line.charAt(cursor))) {
      isInWord = false;
      cursor++;
      continue;
    }
    wordPart.lastIndex = cursor;
    const match = wordPart.exec(line);
    if (match === null) return undefined;
    const [matchedText, singleQuoted, doubleQuoted, unquoted = ""] = match;
    const text =
      singleQuoted ?? (doubleQuoted ?? unquoted).replace(/\\\n/g, "").replace(/\\([\s\S])/g, "$1");
    const quoteLength = unquoted === "" ? 1 : 0;
    const previousWord = isInWord ? words.pop() : undefined;
    words.push(
      previousWord === undefined
        ? { text, start: offset + cursor + quoteLength }
        : { text: previousWord.text + text, start: undefined },
    );
    isInWord = true;
    cursor += matchedText.length;
  }
  return words;
}
