// Builds dist/, the package `leaderlab` that npm installs: the command and the modules of its `exports`, from the source of
// every workspace package. A command loads a few files this way instead of some hundred.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { root } from "./install.mjs";
import { replaceFiles } from "./replace-files.mjs";

const dist = join(root, "dist");
const manifest = readJson("package.json");

/** The file of dist/ behind each subpath of the package, and the source it is made from. */
const modules = Object.values(manifest.exports)
  .filter((target) => typeof target === "object")
  .map(({ types, default: file }) => ({
    in: types.replace(/^\.\/dist\/types\/((?:packages|apps)\/[^/]+)\/(.*)\.d\.ts$/, "$1/src/$2.ts"),
    out: file.replace(/^\.\/dist\/(.*)\.js$/, "$1"),
  }));
const command = { in: "apps/cli/src/main.ts", out: "command" };

/** Bundles the source into dist/. Rejects with esbuild's error, which it has printed. */
export async function bundle() {
  const { build } = await import("esbuild");
  const { dependencies, peerDependencies } = manifest;
  const installed = Object.keys({ ...dependencies, ...peerDependencies });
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
    external: installed.flatMap((name) => [name, `${name}/*`]),
    // Names stay, so that stack traces are readable.
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: "none",
    banner: {
      js: 'import{createRequire as $createRequire}from"node:module";const require=$createRequire(import.meta.url);',
    },
    plugins: [filesStayInPlace],
    logLevel: "warning",
  });
  replaceFiles(dist, [
    ...outputFiles,
    { path: join(dist, "LICENSES.txt"), contents: licenses(metafile) },
  ]);
}

/**
 * Code that reads a file beside itself (a .proto file, a scenario, the page) finds it where the workspace has it: the
 * package contains those files at the same paths.
 */
const filesStayInPlace = {
  name: "files-stay-in-place",
  setup({ onLoad }) {
    onLoad({ filter: /[\\/](packages|apps)[\\/].*\.ts$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      if (!text.includes("import.meta.url")) return undefined;
      const place = JSON.stringify(`../${relative(root, path).replaceAll(sep, "/")}`);
      const url = `new URL(${place},import.meta.url).href`;
      return { contents: text.replaceAll("import.meta.url", url), loader: "ts" };
    });
  },
};

/** The licenses of the packages whose code is in dist/. */
function licenses({ outputs }) {
  const folders = new Set();
  for (const { inputs } of Object.values(outputs)) {
    for (const path of Object.keys(inputs)) {
      const [folder] = /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path) ?? [];
      if (folder) folders.add(folder);
    }
  }
  const texts = [...folders].sort().map((folder) => {
    const { name, version, license } = readJson(folder, "package.json");
    const file = readdirSync(join(root, folder)).find((name) => /^licen[cs]e/i.test(name));
    const text = file ? readFileSync(join(root, folder, file), "utf8").trim() : "";
    return `${name} ${version} (${license})\n\n${text}\n`;
  });
  return `These packages are part of leaderlab's files.\n\n${texts.join(`\n${"-".repeat(80)}\n\n`)}`;
}

function readJson(...path) {
  return JSON.parse(readFileSync(join(root, ...path), "utf8"));
}
