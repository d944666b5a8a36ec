import { nearest } from "@leaderlab/options";

/**
 * Returns the known word that is closest to `typed` or starts with it, or undefined if none is
 * similar.
 */
export function findSimilarWord(typed: string, known: readonly string[]): string | undefined {
  const hasPrefix = (word: string) => typed.length > 2 && word.startsWith(typed);
  return nearest(typed, known) ?? known.find(hasPrefix);
}

/**
 * Returns a message suffix such as `; did you mean check?`, or an empty string if no word is
 * similar.
 */
export function didYouMean(typed: string, known: readonly string[]): string {
  const suggestion = findSimilarWord(typed, known);
  return suggestion === undefined ? "" : `; did you mean ${suggestion}?`;
}
