import { type ParsedProbe, shellOf } from "../../model/deployment/read-probe.ts";
import type { ScriptText } from "../../model/scripts/script-text.ts";
import type { Range } from "../../model/scripts/syntax.ts";

/** A command line that systemd or keepalived splits into words itself, without a shell. */
export interface ParsedCommand extends Pick<ParsedProbe, "script"> {
  readonly argv: readonly string[];
}

interface SplitWord {
  readonly text: string;
  /**
   * The offset of the text after any opening quote. Undefined if the word is made of several parts.
   */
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
  const shell = shellOf(argv);
  const { text: script = "", start } = words[shell?.index ?? -1] ?? {};
  if (shell === undefined || start === undefined) return { argv };
  const inner = text.within(script, start, (written) =>
    /['"\n]/.test(written) ? undefined : written,
  );
  return { argv, script: { text: inner, shell: shell.shell } };
}

const wordPart = /'([^']*)'|"((?:[^"\\]|\\.)*)"|((?:[^\s'"\\]|\\[\s\S])+)/y;

function splitWords(line: string, offset: number): readonly SplitWord[] | undefined {
  const words: SplitWord[] = [];
  let isInWord = false;
  for (let at = 0; at < line.length; ) {
    if (/\s/.test(line.charAt(at))) {
      isInWord = false;
      at++;
      continue;
    }
    wordPart.lastIndex = at;
    const found = wordPart.exec(line);
    if (found === null) return undefined;
    const [whole, single, double, plain = ""] = found;
    const text = single ?? (double ?? plain).replace(/\\\n/g, "").replace(/\\([\s\S])/g, "$1");
    const quotes = plain === "" ? 1 : 0;
    const before = isInWord ? words.pop() : undefined;
    words.push(
      before === undefined
        ? { text, start: offset + at + quotes }
        : { text: before.text + text, start: undefined },
    );
    isInWord = true;
    at += whole.length;
  }
  return words;
}
