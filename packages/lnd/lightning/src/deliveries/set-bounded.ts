/** Adds an entry as the newest, and drops the oldest if there are more than `maxSize`. */
export function setBounded<T>(map: Map<string, T>, key: string, value: T, maxSize: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > maxSize) map.delete(map.keys().next().value as string);
}
