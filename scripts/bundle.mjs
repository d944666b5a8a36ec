// Bundles the source of every workspace package into dist/, the published `leaderlab` package. It
// contains the CLI and a module for each entry in `exports`. Bundled, a command loads a few files
// instead of hundreds.
//
// npm packages are bundled too, with their licenses in dist/LICENSES.txt, and are not installed.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createCommonJsEntry } from "./bundle/commonjs-entry.mjs";
import {
  inlineEtcd3Protos,
  keepNodeTimers,
  rewriteSources,
  skipDescriptors,
} from "./bundle/plugins.mjs";
import { collectLicenses } from "./collect-licenses.mjs";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

const dist = join(root, "dist");
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

/** The source file and output name for each subpath that the package exports. */
const modules = Object.values(manifest.exports)
  .filter((target) => typeof target === "object")
  .map(({ require: { types }, default: { default: file } }) => ({
    in: types.replace(/^\.\/dist\/types\/(apps\/[^/]+)\/(.*)\.d\.ts$/, "$1/src/$2.ts"),
    out: file.replace(/^\.\/dist\/(.*)\.js$/, "$1"),
  }));
const command = { in: "apps/cli/src/main.ts", out: "command" };

/**
 * The packages that are loaded from the installation instead. A worker thread loads bcryptjs by its
 * path, an example imports pg, and PGlite is optional.
 */
const externals = ["bcryptjs", "pg", "@electric-sql/pglite"];

/** Bundles the source into dist/. Rejects if esbuild fails, after esbuild has printed the error. */
export async function bundle() {
  const { build } = await import("esbuild");
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [command, ...modules],
    outdir: dist,
    write: false,
    metafile: true,
    bundle: true,
    splitting: true,
    chunkNames: "chunk-[hash]",
    format: "esm",
    platform: "node",
    target: "node26",
    mainFields: ["module", "main"],
    external: externals.flatMap((name) => [name, `${name}/*`]),
    // Nothing is minified, because Node prints the line that threw an uncaught error. This limit
    // also wraps the dependencies that are published minified.
    lineLimit: 160,
    legalComments: "none",
    banner: {
      js: 'import { createRequire as $createRequire } from "node:module";\nconst require = $createRequire(import.meta.url);',
    },
    // Each export of these files replaces the global of the same name.
    inject: ["packages/shared/clock/src/unfaked/globals.ts", "scripts/bundle/realm-globals.mjs"],
    define: { "process.env": "callerProcess.env" },
    plugins: [rewriteSources, keepNodeTimers, inlineEtcd3Protos, skipDescriptors],
    logLevel: "warning",
  });
  replaceFiles(dist, [
    ...outputFiles,
    ...modules.map(({ out }) => ({
      path: join(dist, `${out}.cjs`),
      contents: createCommonJsEntry(`${out}.js`, metafile.outputs[`dist/${out}.js`]?.exports ?? []),
    })),
    { path: join(dist, "LICENSES.txt"), contents: collectLicenses(root, [metafile]) },
  ]);
}

if (import.meta.main) await bundle();
