import assert from "node:assert/strict";

/** A deep partial. Arrays must still list every item. */
export type DeepPartial<T> = T extends Uint8Array
  ? T
  : T extends readonly (infer Item)[]
    ? readonly DeepPartial<Item>[]
    : T extends object
      ? { readonly [K in keyof T]?: DeepPartial<T[K]> }
      : T;

/** Asserts that `actual` has the fields in `expected`, and ignores any others. */
export function assertHas<T>(actual: T, expected: NoInfer<DeepPartial<T>>): void {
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
