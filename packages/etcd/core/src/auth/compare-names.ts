/**
 * Compares names by their UTF-8 bytes, as Go does. Returns a negative number if `a` sorts first,
 * and 0 if the names are equal. The order differs from `<` for characters beyond U+FFFF.
 */
export function compareNames(a: string, b: string): number {
  const [charsA, charsB] = [a[Symbol.iterator](), b[Symbol.iterator]()];
  for (;;) {
    const [nextA, nextB] = [charsA.next(), charsB.next()];
    if (nextA.done || nextB.done) return Number(nextB.done ?? false) - Number(nextA.done ?? false);
    const order = (nextA.value.codePointAt(0) ?? 0) - (nextB.value.codePointAt(0) ?? 0);
    if (order !== 0) return order;
  }
}
