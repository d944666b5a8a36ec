// Bundles the source of every workspace package into dist/, the published `leaderlab` package. It
// contains the CLI and a module for each entry in `exports`. Bundled, a command loads a few files
// instead of hundreds.
//
// npm packages whose types we export, or that are loaded by name, stay outside: they are the root
// package.json's `dependencies`. The others are bundled, with their licenses in dist/LICENSES.txt.
import { readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { collectLicenses } from "./collect-licenses.mjs";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

const dist = join(root, "dist");
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));

/** The source file and output name for each subpath that the package exports. */
const modules = Object.values(manifest.exports)
  .filter((target) => typeof target === "object")
  .map(({ types, default: file }) => ({
    in: types.replace(/^\.\/dist\/types\/((?:packages|apps)\/[^/]+)\/(.*)\.d\.ts$/, "$1/src/$2.ts"),
    out: file.replace(/^\.\/dist\/(.*)\.js$/, "$1"),
  }));
const command = { in: "apps/cli/src/main.ts", out: "command" };

/** Bundles the source into dist/. Rejects if esbuild fails, after esbuild has printed the error. */
export async function bundle() {
  const { build } = await import("esbuild");
  const { dependencies, peerDependencies } = manifest;
  // zod is a dependency for its types. Unbundled, it loads a hundred files, most of them translations.
  const externals = Object.keys({ ...dependencies, ...peerDependencies }).filter(
    (name) => name !== "zod",
  );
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
    target: "node20",
    conditions: ["source"],
    mainFields: ["module", "main"],
    external: externals.flatMap((name) => [name, `${name}/*`]),
    // Nothing is minified, because Node prints the line that threw an uncaught error. This limit
    // also wraps the dependencies that are published minified.
    lineLimit: 160,
    legalComments: "none",
    banner: {
      js: 'import { createRequire as $createRequire } from "node:module";\nconst require = $createRequire(import.meta.url);',
    },
    plugins: [preserveImportMetaUrl],
    logLevel: "warning",
  });
  replaceFiles(dist, [
    ...outputFiles,
    { path: join(dist, "LICENSES.txt"), contents: collectLicenses(root, [metafile]) },
  ]);
}

/**
 * Rewrites `import.meta.url` to each module's source path. Code that reads a neighbouring file (a
 * .proto file, a scenario, the page) then still finds it, because the package ships those files at
 * their workspace paths.
 * @type {import("esbuild").Plugin}
 */
const preserveImportMetaUrl = {
  name: "preserve-import-meta-url",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/](packages|apps)[\\/].*\.ts$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      if (!text.includes("import.meta.url")) return undefined;
      const sourcePath = JSON.stringify(`../${relative(root, path).replaceAll(sep, "/")}`);
      const url = `new URL(${sourcePath},import.meta.url).href`;
      return { contents: text.replaceAll("import.meta.url", url), loader: "ts" };
    });
  },
};
