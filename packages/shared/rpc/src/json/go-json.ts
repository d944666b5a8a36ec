/**
 * A JSON parser that reports Go's error messages and the position of every value, which JSON.parse
 * cannot do. Like Go, it works on bytes: errors name the first byte of an unexpected character, and
 * strings are not validated. Mirrors: the encoding/json scanner, as grpc-gateway uses it to read
 * one value from a body.
 */
import { GoJsonError, type GoJsonScalar, GoJsonScanner } from "./go-json-scanner.ts";

/** A JSON value with the offset of its first byte. `raw` fields hold the source bytes as latin1. */
export type GoJson =
  | { readonly kind: "object"; readonly at: number; readonly members: readonly GoJsonMember[] }
  | { readonly kind: "array"; readonly at: number; readonly items: readonly GoJson[] }
  | GoJsonScalar;

/** A member of a JSON object. */
export interface GoJsonMember {
  /** The name in its source form, including the quotes. */
  readonly rawName: string;
  readonly nameAt: number;
  readonly value: GoJson;
}

/** The first value in the input. */
export interface LeadingGoJson {
  readonly value: GoJson;
  /** The offset after its last byte. */
  readonly end: number;
}

/** The maximum nesting depth, as in Go's encoding/json. */
const maxDepth = 10_000;

/** The maximum number of values. Go has no such limit, but each value here costs a heap object. */
const maxValues = 1_000_000;

type Frame =
  | { kind: "object"; at: number; members: GoJsonMember[]; rawName: string; nameAt: number }
  | { kind: "array"; at: number; items: GoJson[] };

/**
 * Parses the first JSON value in a latin1 string, or returns undefined if there is only whitespace.
 * Like Go's decoder, it ignores whatever follows. Throws GoJsonError.
 */
export function readLeadingGoJson(bytes: string): LeadingGoJson | undefined {
  const scanner = new GoJsonScanner(bytes);
  scanner.skipSpace();
  if (scanner.isAtEnd) return undefined;
  const stack: Frame[] = [];
  for (let count = 1; ; count++) {
    if (count > maxValues) throw new GoJsonError(`the JSON has more than ${maxValues} values`);
    let value = beginValue(scanner, stack);
    while (value !== undefined) {
      const frame = stack.at(-1);
      if (frame === undefined) return { value, end: scanner.at };
      value = endValue(scanner, stack, frame, value);
    }
  }
}

/** Returns a complete value, or undefined after opening an object or array. */
function beginValue(scanner: GoJsonScanner, stack: Frame[]): GoJson | undefined {
  const { at } = scanner;
  const first = scanner.peek();
  if (first !== "{" && first !== "[") return scanner.scalar();
  if (stack.length >= maxDepth) throw scanner.unexpected("exceeded max depth");
  scanner.skip();
  scanner.skipSpace();
  if (first === "{") {
    if (scanner.accept("}")) return { kind: "object", at, members: [] };
    stack.push({ kind: "object", at, members: [], ...readName(scanner) });
  } else {
    if (scanner.accept("]")) return { kind: "array", at, items: [] };
    stack.push({ kind: "array", at, items: [] });
  }
  return undefined;
}

/** Adds a value to its parent, and returns the parent if that completes it. */
function endValue(
  scanner: GoJsonScanner,
  stack: Frame[],
  frame: Frame,
  value: GoJson,
): GoJson | undefined {
  scanner.skipSpace();
  if (frame.kind === "array") {
    frame.items.push(value);
    if (scanner.accept("]")) return stack.pop();
    if (!scanner.accept(",")) throw scanner.unexpected("after array element");
    scanner.skipSpace();
    return undefined;
  }
  const { rawName, nameAt } = frame;
  frame.members.push({ rawName, nameAt, value });
  if (scanner.accept("}")) return stack.pop();
  if (!scanner.accept(",")) throw scanner.unexpected("after object key:value pair");
  Object.assign(frame, readName(scanner));
  return undefined;
}

function readName(scanner: GoJsonScanner): { rawName: string; nameAt: number } {
  scanner.skipSpace();
  const nameAt = scanner.at;
  if (scanner.peek() !== '"')
    throw scanner.unexpected("looking for beginning of object key string");
  const rawName = scanner.string();
  scanner.skipSpace();
  if (!scanner.accept(":")) throw scanner.unexpected("after object key");
  scanner.skipSpace();
  return { rawName, nameAt };
}

/**
 * Parses the first JSON value in `text`, or returns undefined if there is only whitespace. Throws
 * GoJsonError.
 */
export function parseGoJson(text: string): GoJson | undefined {
  return readLeadingGoJson(Buffer.from(text).toString("latin1"))?.value;
}
