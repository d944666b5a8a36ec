/**
 * Converts lncli's JSON to the variant with one space after each colon, which some builds print.
 */
export function withOneSpace(text: string): string {
  return text.replace(/^(\s*"[^"\\]*(?:\\.[^"\\]*)*"): {2}/gm, "$1: ");
}
