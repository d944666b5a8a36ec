import { mapProse } from "./markdown.ts";

/** A page includes an example with a paragraph that is only a link to it, with its path as the text. */
const exampleLink = /(?<=\n\n)\[(examples\/[^\]]+)\]\((?:\.\.\/)*\1\)(?=\n\n|\n?$)/g;

/** Replaces each paragraph that includes an example. `render` gets the example's path. */
export function mapExamples(markdown: string, render: (path: string) => string): string {
  return mapProse(markdown, (prose) => prose.replace(exampleLink, (_, path) => render(path)));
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
