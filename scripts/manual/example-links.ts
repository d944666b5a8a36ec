/**
 * Returns the example that a paragraph of Markdown includes, or undefined. A page includes an
 * example with a paragraph that is only a link to it, with the path as its text.
 */
export function parseExampleLink(paragraph: string): string | undefined {
  return /^\[(examples\/[^\]]+)\]\((?:\.\.\/)*\1\)$/.exec(paragraph)?.[1];
}
