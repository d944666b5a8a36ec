import { nearest } from "@leaderlab/text";

/**
 * Returns the known word that is closest to `input` or starts with it, or undefined if none is
 * similar.
 */
export function findSimilarWord(input: string, candidates: readonly string[]): string | undefined {
  const hasPrefix = (word: string) => input.length > 2 && word.startsWith(input);
  return nearest(input, candidates) ?? candidates.find(hasPrefix);
}

/**
 * Returns a message suffix such as `; did you mean check?`, or an empty string if no word is
 * similar.
 */
export function didYouMean(input: string, candidates: readonly string[]): string {
  const suggestion = findSimilarWord(input, candidates);
  return suggestion === undefined ? "" : `; did you mean ${suggestion}?`;
}
