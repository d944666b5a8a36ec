import type { ConfEntry, MountedFile, Position, Range } from "@leaderlab/check-model";
import { lndFlagRows } from "@leaderlab/lnd-node";
import { ConfLineError, readConfLines } from "@leaderlab/lnd-timing";

/** A command-line flag with its words, so that lnd's parser sees it as it was written. */
export interface Flag {
  readonly entry: ConfEntry;
  readonly words: readonly string[];
}

export interface ConfFile {
  readonly text: string;
  /** Returns where a range of one of its lines is written in the checked files. */
  locate(range: Range): { readonly position: Position; readonly isSecret: boolean };
}

const rowsByName = new Map(
  lndFlagRows.flatMap(
    (row) =>
      [
        [row.name, row],
        [row.short ?? row.name, row],
      ] as const,
  ),
);

/**
 * Splits lnd's arguments into flags. Each gets the source position of the `declared` flag with the
 * same name. One that is not declared, because it comes from a variable, gets `fallback`.
 */
export function splitFlags(
  args: readonly string[],
  declared: readonly ConfEntry[],
  fallback: Position,
): readonly Flag[] {
  const flags: Flag[] = [];
  const pending = [...args];
  for (let word = pending.shift(); word !== undefined && word !== "--"; word = pending.shift()) {
    const [, typedName, inlineValue] = /^--?([^=\s]+)(?:[=\s](.*))?$/s.exec(word) ?? [];
    if (typedName === undefined) continue;
    const row = rowsByName.get(typedName);
    const isValueNext = pending[0] !== undefined && !/^-\D/.test(pending[0]);
    const takesNext = inlineValue === undefined && row?.type !== "bool" && isValueNext;
    const next = takesNext ? pending.splice(0, 1) : [];
    const value = inlineValue ?? next[0] ?? "";
    const sameName = declared.filter(({ name }) => name === typedName);
    const {
      position = fallback,
      namePosition = fallback,
      valuePosition = fallback,
    } = sameName.findLast((entry) => entry.value === value) ?? sameName.at(-1) ?? {};
    flags.push({
      entry: { name: row?.name ?? typedName, value, position, namePosition, valuePosition },
      words: [word, ...next],
    });
  }
  return flags;
}

/** Creates a `ConfFile` that locates its lines in `origins`, the files it may have been built from. */
export function traceConf(
  text: string,
  origins: readonly MountedFile[],
  fallback: Position,
): ConfFile {
  const identical = origins.find((origin) => origin.text.text === text);
  return {
    text,
    locate([from, to]) {
      const lineStart = text.lastIndexOf("\n", from - 1) + 1;
      const prefix = text.slice(lineStart, to);
      const origin = identical ?? origins.find((item) => item.text.text.includes(prefix));
      // A line of unknown origin may have been built from a Secret.
      if (origin === undefined)
        return { position: fallback, isSecret: origins.some(({ isSecret }) => isSecret) };
      const shift = origin === identical ? 0 : origin.text.text.indexOf(prefix) - lineStart;
      return {
        position: origin.text.position([from + shift, to + shift]),
        isSecret: origin.isSecret === true,
      };
    },
  };
}

/** Blanks out the lines of an lnd.conf for which `predicate` is true. Offsets stay the same. */
export function blankLines(
  text: string,
  predicate: (line: string, index: number) => boolean,
): string {
  return text
    .split("\n")
    .map((line, index) => (predicate(line, index) ? " ".repeat(line.length) : line))
    .join("\n");
}

const maxMalformedLines = 20;

/** Returns the options of an lnd.conf. Malformed lines are skipped, since lnd's loader reports them. */
export function readConfEntries({ text, locate }: ConfFile, skipped = 0): readonly ConfEntry[] {
  try {
    return readConfLines(text).lines.map(({ name, value, range, nameRange, valueRange }) => {
      const { position, isSecret } = locate(range);
      const positions = {
        position,
        namePosition: locate(nameRange).position,
        valuePosition: locate(valueRange).position,
      };
      return { name, value, ...positions, ...(isSecret && { isSecret }) };
    });
  } catch (error) {
    if (!(error instanceof ConfLineError)) throw error;
    if (skipped >= maxMalformedLines) return [];
    const remaining = blankLines(text, (_line, index) => index + 1 === error.line);
    return readConfEntries({ text: remaining, locate }, skipped + 1);
  }
}

/** Returns whether lnd has an option with this full name. */
export const isLndOption = (name: string) => rowsByName.get(name)?.name === name;
