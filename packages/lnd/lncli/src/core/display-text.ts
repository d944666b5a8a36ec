import { goQuote } from "@leaderlab/golang";

/** Quotes another node's text if it has a character that a terminal would not show as it is. */
export function toDisplayText(text: string): string {
  return /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]*$/u.test(text) ? text : goQuote(text);
}
