import { type Edit, type Position, SourceError, SourcePositions } from "@leaderlab/check-model";
import { applyEdits } from "../fix/apply-edits.ts";

export function getTextAt(text: string, position: Position | undefined): string | undefined {
  return position && text.slice(...new SourcePositions({ file: "", text }).offsetsOf(position));
}

/** Applies edits to a text. */
export function edited(text: string, edits: readonly (Edit | undefined)[] = []): string {
  const possible = edits.filter((edit) => edit !== undefined);
  return applyEdits({ file: "", text }, possible);
}

/** Returns a text's parse error as `MESSAGE @ MARKED TEXT`, or undefined if it has none. */
export function catchSourceError(
  text: string,
  read: (text: string) => unknown,
): string | undefined {
  try {
    read(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    return `${error.message} @ ${getTextAt(text, error.position) ?? ""}`;
  }
}

export function onLine(line: number, column = 1, endColumn = 2, file = "a.yaml"): Position {
  return { file, line, column, endLine: line, endColumn };
}
