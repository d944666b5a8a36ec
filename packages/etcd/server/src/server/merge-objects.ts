/** Merges three objects into one. Unlike object spread, this preserves getters. */
export function mergeObjects<A extends object, B extends object, C extends object>(
  a: A,
  b: B,
  c: C,
): A & B & C {
  const merged = {};
  for (const part of [a, b, c]) {
    Object.defineProperties(merged, Object.getOwnPropertyDescriptors(part));
  }
  return merged as A & B & C;
}
