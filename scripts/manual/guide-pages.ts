import { posix } from "node:path";
import { contentsPath } from "./contents.ts";
import { mapExamples } from "./example-links.ts";
import { escapeHtml, mapLinks } from "./markdown.ts";

/** Maps a file extension to its syntax highlighting language, where the two differ. */
const languages: Readonly<Record<string, string>> = {
  mjs: "js",
  conf: "ini",
  env: "ini",
  service: "ini",
  cfg: "text",
  tpl: "text",
};

/** Returns a page's file name on the site. All pages are in one folder. */
export function toSiteName(path: string): string {
  if (path === contentsPath || path === "README.md") return "index.md";
  const client = /^clients\/(\w+)\/README\.md$/.exec(path)?.[1];
  return client === undefined ? posix.basename(path).toLowerCase() : `${client}-client.md`;
}

/**
 * Turns the repository's pages into the site's, by file name: expands their examples, and points
 * their links at the site. Throws if a page links to a file that the site lacks.
 */
export function renderGuides(
  paths: readonly string[],
  read: (path: string) => string,
): ReadonlyMap<string, string> {
  const pages = new Map<string, string>();
  const findTarget = (file: string) => {
    if ([...paths, contentsPath, "README.md"].includes(file)) return toSiteName(file);
    if (file.startsWith("docs/pictures/")) return posix.relative("docs", file);
    if (!/^(examples|clients\/\w+\/example)\/.*\.\w+$/.test(file)) return undefined;
    // An example that a sentence links to gets a page of its own.
    const name = `${file.replace(/\W+/g, "-")}.md`;
    const title = `---\nsearch: false\nnext: false\n---\n\n# ${posix.basename(file)}`;
    pages.set(name, `${title}\n\n${renderExample(file, read(file))}\n`);
    return name;
  };
  const deadLinks: string[] = [];
  for (const path of paths) {
    const expanded = mapExamples(read(path), (example) => renderExample(example, read(example)));
    const text = mapLinks(expanded, (link) => {
      const target = findTarget(posix.join(posix.dirname(path), link));
      if (target === undefined) deadLinks.push(`${path}: ${link}`);
      return `./${target}`;
    });
    const name = toSiteName(path);
    if (pages.has(name)) throw new Error(`The site already has a page ${name}. Rename ${path}.`);
    pages.set(name, text);
  }
  if (deadLinks.length > 0) {
    throw new Error(
      `These links lead to files that are not on the site. List the page in ${contentsPath}, or name the file in backticks.\n${deadLinks.join("\n")}`,
    );
  }
  return pages;
}

function renderExample(path: string, code: string): string {
  const extension = posix.extname(path).slice(1);
  const longestRun = Math.max(2, ...(code.match(/`+/g) ?? []).map((run) => run.length));
  const fence = "`".repeat(longestRun + 1);
  return [
    `<figure class="example"><figcaption>${escapeHtml(path)}</figcaption>`,
    `${fence}${languages[extension] ?? extension}\n${code.trimEnd()}\n${fence}`,
    "</figure>",
  ].join("\n\n");
}
