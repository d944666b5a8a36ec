import { mapProse } from "./markdown.ts";

/** A page includes an example with a paragraph that is only a link to it, with its path as the text. */
const exampleLink = /(?<=\n\n)\[(examples\/[^\]]+)\]\((?:\.\.\/)*\1\)(?=\n\n|\n?$)/g;

/** A code block right after such a link is an excerpt, which GitHub shows in place of the whole file. */
const linkWithExcerpt = new RegExp(exampleLink.source + /\n\n```[^\n]*\n(.*?)\n```/.source, "gs");

/**
 * Replaces each paragraph that includes an example, together with its excerpt. `render` gets the
 * example's path.
 */
export function mapExamples(markdown: string, render: (path: string) => string): string {
  const withoutExcerpts = markdown.replace(linkWithExcerpt, (all) =>
    all.slice(0, all.indexOf("\n")),
  );
  return mapProse(withoutExcerpts, (prose) =>
    prose.replace(exampleLink, (_, path) => render(path)),
  );
}

/** Lists the paths of the examples that a page includes. */
export function listExamples(markdown: string): readonly string[] {
  const paths: string[] = [];
  mapExamples(markdown, (path) => {
    paths.push(path);
    return "";
  });
  return paths;
}

/** Lists a page's excerpts, each with the path of its example. */
export function listExcerpts(markdown: string): readonly { path: string; code: string }[] {
  return [...markdown.matchAll(linkWithExcerpt)].map(([, path = "", code = ""]) => ({
    path,
    code,
  }));
}
