/**
 * Rewrites lncli's JSON to have one space after each colon instead of two. Go's protojson varies
 * this spacing between builds.
 */
export function withOneSpace(text: string): string {
  return text.replace(/^(\s*"[^"\\]*(?:\\.[^"\\]*)*"): {2}/gm, "$1: ");
}
