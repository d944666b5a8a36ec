import { goQuote } from "@leaderlab/golang";

/** Quotes untrusted text if it contains non-printable characters. */
export function toDisplayText(text: string): string {
  return /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]*$/u.test(text) ? text : goQuote(text);
}
