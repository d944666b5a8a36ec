// Builds dist/site, a static site with the page, its simulation and its lessons.
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

const page = join(root, "apps", "playground-page");
const site = join(root, "dist", "site");
/** A temporary bundle that parses the lessons during the build. */
const lessonReader = join(root, "dist", "lesson-reader.mjs");

/** Builds the site. Rejects if esbuild fails, after esbuild has printed the error. */
export async function buildSite() {
  const { build, stop } = await import("esbuild");
  const shared = { absWorkingDir: page, bundle: true, format: "esm", conditions: ["source"] };
  const browserOptions = {
    ...shared,
    outdir: site,
    write: false,
    minify: true,
    platform: "browser",
    target: "es2023",
    legalComments: "none",
    plugins: [stubNodeModules],
    logLevel: "warning",
  };
  // The page is bundled into one file, because a run that is saved as HTML embeds it.
  const buildingPage = build({
    ...browserOptions,
    entryPoints: [
      { in: "web/page.ts", out: "page" },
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
    entryPoints: ["src/lessons/lesson.ts"],
    outfile: lessonReader,
    platform: "node",
    external: ["yaml", "zod"],
  });
  const built = await Promise.all([buildingPage, buildingBoot, buildingSimulation, buildingReader]);
  // Stop esbuild's service, because `npm start` goes on to run the lab in this process.
  await stop();
  const { readLesson } = await import(lessonReader);
  rmSync(lessonReader);
  replaceFiles(site, [
    ...built.flatMap(({ outputFiles = [] }) => outputFiles),
    ...["index.html", "icon.svg"].map((name) => ({
      path: join(site, name),
      contents: readFileSync(join(page, "web", name)),
    })),
    { path: join(site, "lessons.json"), contents: JSON.stringify(readLessons(readLesson)) },
  ]);
}

/**
 * Returns the lessons and their recordings. Throws an error that lists the problems of an invalid
 * lesson.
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
 * unused code that imports them. `buffer` and `zlib` get browser shims.
 */
const stubNodeModules = {
  name: "stub-node-modules",
  setup({ onResolve }) {
    onResolve({ filter: /^node:/ }, ({ path }) =>
      /^node:(buffer|zlib)$/.test(path)
        ? { path: join(page, "web", `${path.replace(":", "-")}.ts`) }
        : { path, external: true, sideEffects: false },
    );
  },
};

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await buildSite();
  console.log("The site is in dist/site; serve it with any web server.");
}
