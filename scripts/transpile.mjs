// Compiles each workspace package to dist/**/*.js in a second or two, without type checks. Programs
// in a clone that import `@leaderlab/…` load these files.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { root } from "./install.mjs";
import { updateFiles } from "./replace-files.mjs";

/**
 * Transpiles every workspace package. Rejects if esbuild fails, after esbuild has printed the
 * error.
 */
export async function transpile() {
  const { build } = await import("esbuild");
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ["packages", "apps"].flatMap(listEntryPoints),
    outdir: root,
    write: false,
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20",
    tsconfigRaw: readFileSync(join(root, "tsconfig.base.json"), "utf8"),
    plugins: [keepImportsExternal],
    logLevel: "error",
  });
  updateFiles(outputFiles);
}

/**
 * Returns an entry point for each source file: `src/a.ts` becomes `dist/a.js`.
 * @param {string} parent
 */
function listEntryPoints(parent) {
  return readdirSync(join(root, parent)).flatMap((name) => {
    const folder = join(root, parent, name, "src");
    if (!existsSync(folder)) return [];
    return readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((file) => /(?<!\.test|\.d)\.ts$/.test(file))
      .map((file) => ({
        in: relative(root, join(folder, file)),
        out: join(parent, name, "dist", file.replace(/\.ts$/, "")),
      }));
  });
}

/**
 * Keeps every import external, so that nothing is bundled, and rewrites `.ts` extensions to `.js`.
 * @type {import("esbuild").Plugin}
 */
const keepImportsExternal = {
  name: "keep-imports-external",
  setup({ onResolve }) {
    onResolve({ filter: /./ }, ({ path, kind }) =>
      kind === "entry-point"
        ? undefined
        : { path: path.replace(/^(\..*)\.ts$/, "$1.js"), external: true },
    );
  },
};
