import { itemsPerTurn } from "@leaderlab/clock";

/**
 * Returns the repeated fields of a response that are too long to encode in one event loop
 * iteration.
 */
export function findLongLists(response: object): ReadonlyMap<string, readonly unknown[]> {
  const lists = new Map<string, readonly unknown[]>();
  for (const [name, value] of Object.entries(response)) {
    if (Array.isArray(value) && value.length > itemsPerTurn) lists.set(name, value);
  }
  return lists;
}
