/**
 * Returns the number of leading items that satisfy `predicate`, by binary search. All matching
 * items must come first.
 */
export function countFirst<Item>(
  items: readonly Item[],
  predicate: (item: Item) => boolean,
): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
