// Builds the manual with VitePress: `build-manual.ts OUTPUT_FOLDER BASE_PATH`. `npm run site` runs it.
import { execFileSync } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import type { ApiModule } from "./api-model.ts";
import { renderApi, toPageName } from "./api-pages.ts";
import { isGuide, readContents, type Section } from "./contents.ts";
import { findDeadLinks } from "./dead-links.ts";
import { renderFullPages } from "./full-pages.ts";
import { renderGuides, toSiteName } from "./guide-pages.ts";
import { ensureTools, root, toolsFolder } from "./tools.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");

async function buildManual(output: string, base: string): Promise<void> {
  const sections = readContents(read);
  const paths = sections.flatMap(({ pages }) => pages.map(({ path }) => path));
  const fullPages = await renderFullPages();
  const guides = renderGuides(paths, (path) => fullPages.get(path) ?? read(path));
  ensureTools();
  // VitePress resolves Vue from its sources' folder, so they are staged next to the tools.
  const folder = realpathSync(mkdtempSync(join(toolsFolder, "build-")));
  try {
    const { readApi } = await import("./read-api.ts");
    const modules = await readApi(join(folder, "api"));
    const source = join(folder, "source");
    const settings = {
      base,
      outDir: output,
      sidebar: createSidebars(sections, modules),
      guidePages: paths.filter(isGuide).map((path) => toSiteName(path).replace(/md$/, "html")),
    };
    stage(source, [
      ...guides,
      ...renderApi(modules),
      [".vitepress/settings.json", JSON.stringify(settings)],
      [".vitepress/theme/tokens.css", readTokens()],
    ]);
    const vitepress = join(toolsFolder, "node_modules/vitepress/bin/vitepress.js");
    execFileSync(process.execPath, [vitepress, "build", source], { stdio: "inherit" });
  } finally {
    rmSync(folder, { recursive: true });
  }
  // Web servers show only the 404.html at the site's root.
  rmSync(join(output, "404.html"));
  const names = readdirSync(output).filter((name) => name.endsWith(".html"));
  const pages = new Map(names.map((name) => [name, readFileSync(join(output, name), "utf8")]));
  const deadLinks = findDeadLinks(pages, base);
  if (deadLinks.length > 0) throw new Error(`The manual has dead links:\n${deadLinks.join("\n")}`);
}

/** Writes VitePress's sources: the generated files, and those that are copied as they are. */
function stage(source: string, files: readonly (readonly [string, string])[]): void {
  for (const [from, to] of Object.entries({
    "scripts/manual/vitepress": ".vitepress",
    "scripts/collect-licenses.mjs": ".vitepress/collect-licenses.mjs",
    "scripts/manual/markdown.ts": ".vitepress/markdown.ts",
    "scripts/manual/home.md": "index.md",
    "docs/pictures": "pictures",
    "apps/page/web/icon.svg": "public/icon.svg",
  })) {
    cpSync(join(root, from), join(source, to), { recursive: true });
  }
  for (const [name, text] of files) {
    mkdirSync(dirname(join(source, name)), { recursive: true });
    writeFileSync(join(source, name), text);
  }
}

/** Returns the colours and fonts of the course: the rules before the first that styles anything. */
function readTokens(): string {
  const css = read("apps/page/web/styles/base.css");
  return css.slice(0, css.indexOf("\n* {"));
}

/** Returns VitePress's sidebars, by the paths that show them. */
function createSidebars(sections: readonly Section[], modules: readonly ApiModule[]) {
  const guides = sections.map(({ title, pages }) => ({
    text: title,
    // Only the guides start expanded, so that the sidebar stays short.
    collapsed: !pages.some(({ path }) => isGuide(path)),
    items: [
      ...(title === "Reference" ? [{ text: "API", link: "/api" }] : []),
      ...pages.map((page) => ({ text: page.title, link: `/${toSiteName(page.path)}` })),
    ],
  }));
  const entryPoints = modules.map(({ name }) => ({ text: name, link: `/${toPageName(name)}` }));
  const overview = { text: "Overview", link: "/api" };
  return { "/api": [{ text: "API reference", items: [overview, ...entryPoints] }], "/": guides };
}

const [output = "", base = ""] = process.argv.slice(2);
try {
  await buildManual(output, base);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
