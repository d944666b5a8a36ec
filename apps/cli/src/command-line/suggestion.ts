import { nearest } from "@leaderlab/options";

/** The known word that a mistyped one probably means, or that it begins; undefined if none is similar. */
export function findSimilarWord(typed: string, known: readonly string[]): string | undefined {
  const isBeginning = (word: string) => typed.length > 2 && word.startsWith(typed);
  return nearest(typed, known) ?? known.find(isBeginning);
}

/** The end of a message about a mistyped word: `; did you mean check?`, or nothing if none is similar. */
export function didYouMean(typed: string, known: readonly string[]): string {
  const meant = findSimilarWord(typed, known);
  return meant === undefined ? "" : `; did you mean ${meant}?`;
}
