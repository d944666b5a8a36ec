import { posix } from "node:path";

/** The table of contents. It is also the site's sidebar. */
export const contentsPath = "docs/README.md";

/** Returns whether a page is a guide, as opposed to reference or background. */
export const isGuide = (path: string) => path.startsWith("docs/guides/");

/** A group of pages. */
export interface Section {
  readonly title: string;
  /** `path` is relative to the repository root. */
  readonly pages: readonly { readonly title: string; readonly path: string }[];
}

/** Parses the table of contents: a heading for each section, and a list item for each page. */
export function parseContents(markdown: string): readonly Section[] {
  const [, ...sections] = markdown.split(/^## /m);
  return sections.map((section) => ({
    title: section.slice(0, section.indexOf("\n")),
    pages: [...section.matchAll(/^- \[(.+?)\]\((.+?\.md)\)/gm)].map(
      ([, title = "", link = ""]) => ({
        title,
        path: posix.join("docs", link),
      }),
    ),
  }));
}
