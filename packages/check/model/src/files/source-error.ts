import type { Position } from "../findings/finding.ts";

/** Thrown when a file cannot be parsed. The message says what to do. */
export class SourceError extends Error {
  override readonly name = "SourceError";
  readonly position: Position | undefined;

  constructor(message: string, position?: Position) {
    super(message);
    this.position = position;
  }
}

/** Returns the result of `parse`, or undefined if it throws a SourceError. */
export function tryParse<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}
