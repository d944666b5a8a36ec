// Writes dist/site: the page with its simulation and lessons, as files for any web server.
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

const page = join(root, "apps", "playground-page");
const site = join(root, "dist", "site");
/** Reads lessons while the site is built. */
const lessonReader = join(root, "dist", "lesson-reader.mjs");

/** Builds the site. Rejects with esbuild's error, which it has printed. */
export async function buildSite() {
  const { build, stop } = await import("esbuild");
  const shared = { absWorkingDir: page, bundle: true, format: "esm", conditions: ["source"] };
  const inBrowser = {
    ...shared,
    outdir: site,
    write: false,
    minify: true,
    platform: "browser",
    target: "es2023",
    legalComments: "none",
    plugins: [withoutNode],
    logLevel: "warning",
  };
  // The page is one file, because a run saved as a page carries it.
  const buildingPage = build({
    ...inBrowser,
    entryPoints: [
      { in: "web/page.ts", out: "page" },
      { in: "web/style.css", out: "style" },
    ],
  });
  const buildingBoot = build({ ...inBrowser, entryPoints: ["web/boot.ts"], format: "iife" });
  // The shell for probes and the ledger are separate files, which the simulation loads when it needs them.
  const buildingSimulation = build({
    ...inBrowser,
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
  // `npm start` continues in this process, without the compiler.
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

/** The lessons, and the recordings that they play. Throws an Error that names each mistake of a lesson. */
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

/** Modules of Node are imported by code that a simulation does not use; esbuild leaves them out with it. */
const withoutNode = {
  name: "without-node",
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
