import { applyEdits } from "../check/fix/apply-edits.ts";
import { SourceError } from "../model/files/source-error.ts";
import { SourcePositions } from "../model/files/source-positions.ts";
import type { Edit, Position } from "../model/finding.ts";

/** The part of a text that a position covers. */
export function textIn(text: string, position: Position | undefined): string | undefined {
  return position && text.slice(...new SourcePositions({ file: "", text }).offsetsOf(position));
}

/** A text after these edits. */
export function edited(text: string, edits: readonly (Edit | undefined)[] = []): string {
  const possible = edits.filter((edit) => edit !== undefined);
  return applyEdits({ file: "", text }, possible);
}

/** Why a text cannot be read, as `MESSAGE @ MARKED TEXT`; undefined if it can. */
export function errorIn(text: string, read: (text: string) => unknown): string | undefined {
  try {
    read(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    return `${error.message} @ ${textIn(text, error.position) ?? ""}`;
  }
}

/** A position on one line, for findings that a test makes up. */
export function onLine(line: number, column = 1, endColumn = 2, file = "a.yaml"): Position {
  return { file, line, column, endLine: line, endColumn };
}
