// Compiles each package's code (dist/**/*.js) in a second or two, without type checks: all that `npm start` needs. `npm
// run build` does the same with tsc, adds declarations, and writes the cache that makes `leaderlab etcd` start faster.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { root } from "./install.mjs";

/** Transpiles every package of the workspace. Rejects with esbuild's error, which it has printed. */
export async function transpile() {
  const { build } = await import("esbuild");
  await build({
    absWorkingDir: root,
    entryPoints: ["packages", "apps", "compat"].flatMap(entriesUnder),
    outdir: root,
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node20",
    tsconfigRaw: readFileSync(join(root, "tsconfig.base.json"), "utf8"),
    plugins: [filesStayApart],
    logLevel: "error",
  });
}

/** The files that tsc would compile: `src/a.ts` becomes `dist/a.js`. */
function entriesUnder(place) {
  return readdirSync(join(root, place)).flatMap((name) => {
    const folder = join(root, place, name, "src");
    if (!existsSync(folder)) return [];
    return readdirSync(folder, { recursive: true })
      .filter((file) => /(?<!\.test|\.d)\.ts$/.test(file))
      .map((file) => ({
        in: relative(root, join(folder, file)),
        out: join(place, name, "dist", file.replace(/\.ts$/, "")),
      }));
  });
}

/** Imports stay separate, with the names of the compiled files. */
const filesStayApart = {
  name: "files-stay-apart",
  setup({ onResolve }) {
    onResolve({ filter: /./ }, ({ path, kind }) =>
      kind === "entry-point"
        ? undefined
        : { path: path.replace(/^(\..*)\.ts$/, "$1.js"), external: true },
    );
  },
};
