// Builds dist/site, a static site with the page, its simulation and its lessons.
// write-site.mjs adds the manual.
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { bypassBarrels } from "./bundle/bypass-barrels.mjs";
import { collectLicenses } from "./collect-licenses.mjs";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

/** @import { BuildOptions, Plugin } from "esbuild" */
/** @import { Lesson, readLesson as ReadLesson } from "../apps/page/src/lessons/lesson.ts" */

const page = join(root, "apps", "page");
/** A temporary bundle that parses the lessons and renders the first question during the build. */
const lessonReader = join(root, ".cache", "lesson-reader.mjs");

/**
 * Builds the site. `siteUrl` is its public address, which link previews need for their images.
 * `hasManual` adds a link to manual/. Rejects if esbuild fails, after esbuild has printed the error.
 */
export async function buildSite({
  folder: site = join(root, "dist", "site"),
  siteUrl = "",
  hasManual = false,
} = {}) {
  const { build, stop } = await import("esbuild");
  /** @type {BuildOptions} */
  const shared = {
    absWorkingDir: page,
    bundle: true,
    format: "esm",
    jsx: "automatic",
    jsxImportSource: "preact",
  };
  /** @type {BuildOptions} */
  const browserOptions = {
    ...shared,
    outdir: site,
    write: false,
    metafile: true,
    minify: true,
    platform: "browser",
    target: "es2025",
    legalComments: "none",
    plugins: [stubNodeModules, importPastBarrels],
    logLevel: "warning",
  };
  // The page is bundled into one file, because a run that is saved as HTML embeds it.
  const buildingPage = build({
    ...browserOptions,
    entryPoints: [
      { in: "web/page.tsx", out: "page" },
      { in: "web/style.css", out: "style" },
    ],
  });
  const buildingBoot = build({ ...browserOptions, entryPoints: ["web/boot.ts"], format: "iife" });
  // The shell that runs probes and the ledger are separate chunks, which the simulation loads on
  // demand.
  const buildingSimulation = build({
    ...browserOptions,
    entryPoints: [{ in: "web/simulation-worker.ts", out: "simulation" }],
    splitting: true,
    chunkNames: "part-[hash]",
  });
  const buildingReader = build({
    ...shared,
    stdin: {
      contents: [
        "src/lessons/lesson.ts",
        "src/course/share-pages.ts",
        "src/course/deployment.ts",
        "web/prerender.tsx",
      ]
        .map((file) => `export * from "./${file}";`)
        .join(""),
      resolveDir: page,
    },
    outfile: lessonReader,
    platform: "node",
    external: ["yaml", "zod", "etcd3"],
  });
  const built = await Promise.all([buildingPage, buildingBoot, buildingSimulation, buildingReader]);
  // Stop esbuild's service, because `npm start` goes on to run the lab in this process.
  await stop();
  const reader = await import(pathToFileURL(lessonReader).href);
  const course = readLessons(reader.readLesson);
  rmSync(lessonReader);
  const metafiles = built.map(({ metafile }) => metafile);
  replaceFiles(site, [
    ...built.flatMap(({ outputFiles = [] }) => outputFiles),
    ...["icon.svg", "previews/course.png", "previews/three-leaders.png"].map((name) => ({
      path: join(site, basename(name)),
      contents: readFileSync(join(page, "web", name)),
    })),
    ...readdirSync(join(page, "recordings")).map((name) => ({
      path: join(site, name),
      contents: readFileSync(join(page, "recordings", name)),
    })),
    ...renderPages(reader, course.lessons, siteUrl, hasManual).map(({ name, contents }) => ({
      path: join(site, name),
      contents,
    })),
    ...(hasManual ? [] : readGuides(reader.deploymentGuides, site)),
    { path: join(site, "LICENSES.txt"), contents: collectLicenses(page, metafiles) },
    { path: join(site, "lessons.json"), contents: JSON.stringify(course) },
  ]);
}

/**
 * Returns the guides that the course links to as plain text, for a site without the manual. The byte
 * order mark tells browsers their encoding, whichever server sends them.
 * @param {readonly { name: string }[]} guides
 * @param {string} site
 */
function readGuides(guides, site) {
  const note = "This page of the manual links to other files in leaderlab's docs/guides folder.";
  return guides.map(({ name }) => {
    const text = readFileSync(join(root, "docs", "guides", `${name}.md`), "utf8");
    return { path: join(site, `${name}.txt`), contents: `\uFEFF${note}\n\n${text}` };
  });
}

/**
 * Returns index.html with its preview tags, and a page for each link that has its own preview.
 * @param {typeof import("../apps/page/src/course/share-pages.ts") & { prerenderLanding(hasManual: boolean): string }} reader
 * @param {Lesson[]} lessons
 * @param {string} siteUrl
 * @param {boolean} hasManual
 */
function renderPages(reader, lessons, siteUrl, hasManual) {
  const { listPreviews, previewPageName, renderPreviewPage, renderPreviewTags, sitePreview } =
    reader;
  const index = readFileSync(join(page, "web", "index.html"), "utf8")
    .replace("<title>leaderlab</title>", () => renderPreviewTags(sitePreview, siteUrl))
    .replace('<div id="app">', (tag) => tag + reader.prerenderLanding(hasManual))
    .replace("<html ", hasManual ? "<html data-manual " : "$&");
  return [
    { name: "index.html", contents: index },
    ...[...listPreviews(lessons)].map(([hash, preview]) => {
      const name = previewPageName(hash);
      if (name === undefined) throw new Error(`#${hash} has a preview, but no page name`);
      return { name, contents: renderPreviewPage(hash, preview, siteUrl) };
    }),
  ];
}

/**
 * Returns the lessons and their recordings. Throws an error that lists the problems of an invalid
 * lesson.
 * @param {typeof ReadLesson} readLesson
 */
function readLessons(readLesson) {
  const folder = join(page, "lessons");
  const files = readdirSync(folder)
    .sort()
    .map((name) => ({ name, text: readFileSync(join(folder, name), "utf8") }));
  return {
    lessons: files
      .filter(({ name }) => name.endsWith(".md"))
      .map(({ name, text }) => readLesson(text, name)),
    recordings: files.filter(({ name }) => name.endsWith(".jsonl")),
    openingRun: JSON.parse(readFileSync(join(page, "gen", "opening-run.json"), "utf8")),
  };
}

/**
 * Marks Node's built-in modules as free of side effects, so that esbuild drops them along with the
 * unused code that imports them. `buffer` and `zlib` get browser shims. The parts of `check` that
 * start programs are left out, because the page never loads them.
 * @type {Plugin}
 */
const stubNodeModules = {
  name: "stub-node-modules",
  setup({ onResolve }) {
    onResolve({ filter: /\/run-(proxy|in-real-shells)\.ts$/ }, ({ path }) => ({
      path,
      external: true,
    }));
    onResolve({ filter: /^node:/ }, ({ path }) =>
      /^node:(buffer|zlib)$/.test(path)
        ? { path: join(page, "web", `${path.replace(":", "-")}.ts`) }
        : { path, external: true, sideEffects: false },
    );
  },
};

/**
 * Keeps the parts of `check` that the simulation loads on demand small.
 * @type {Plugin}
 */
const importPastBarrels = {
  name: "import-past-barrels",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]packages[\\/]check[\\/].*\.ts$/ }, ({ path }) => ({
      contents: bypassBarrels(readFileSync(path, "utf8"), path),
      loader: "ts",
    }));
  },
};
