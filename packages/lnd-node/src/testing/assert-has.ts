import assert from "node:assert/strict";

/** Some fields of a value, at any depth. A list has all its items. */
export type Part<T> = T extends Uint8Array
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Part<Item>[]
    : T extends object
      ? { readonly [K in keyof T]?: Part<T[K]> }
      : T;

/** Compares the fields that `expected` names, and ignores the others. */
export function assertHas<T>(actual: T, expected: NoInfer<Part<T>>): void {
  assert.deepEqual(pick(actual, expected), expected);
}

function pick(actual: unknown, expected: unknown): unknown {
  if (!isObject(actual) || !isObject(expected) || expected instanceof Uint8Array) return actual;
  if (Array.isArray(actual)) return actual.map((item, index) => pick(item, expected[index]));
  return Object.fromEntries(
    Object.keys(expected).map((key) => [key, pick(actual[key], expected[key])]),
  );
}

function isObject(value: unknown): value is Record<string | number, unknown> {
  return typeof value === "object" && value !== null;
}
