import { posix } from "node:path";

/** The table of contents. It is also the site's sidebar. */
export const contentsPath = "docs/README.md";

/** The index of the pages for real clusters, which the table of contents lists as one entry. */
const handbookPath = "docs/handbook.md";

/** Returns whether a page is a guide, as opposed to reference or background. */
export const isGuide = (path: string) => path.startsWith("docs/guides/");

/** A group of pages. */
export interface Section {
  readonly title: string;
  /** `path` is relative to the repository root. */
  readonly pages: readonly { readonly title: string; readonly path: string }[];
}

/** Returns the sections of the table of contents, with the handbook's pages after its own entry. */
export function readContents(read: (path: string) => string): readonly Section[] {
  const handbookPages = parseIndex(read(handbookPath)).flatMap(({ pages }) => pages);
  return parseIndex(read(contentsPath)).map(({ title, pages }) => ({
    title,
    pages: pages.flatMap((page) => (page.path === handbookPath ? [page, ...handbookPages] : page)),
  }));
}

/** Parses an index: a heading for each section, and a list item that starts with a link for each page. */
function parseIndex(markdown: string): readonly Section[] {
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
