// Bundles test files with the workspace modules that they import, once per run. A test process then
// starts in a third of a second instead of several seconds.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build, formatMessages } from "esbuild";
import { root } from "../install.mjs";

const cacheDir = join(root, ".cache", "tests");
const moduleUrl = /import\.meta\.url/g;
const fastCheck = join(root, "scripts", "tests", "fast-check.mjs");

/**
 * Compiles files, given relative to the workspace root, into a folder that is deleted when this
 * process exits. Use `compiledName` to find a file in it. `problems` maps each file that failed to
 * compile to its error.
 * @param {string[]} files
 */
export async function compileTests(files) {
  deleteLeftovers();
  const folder = join(cacheDir, String(process.pid));
  mkdirSync(folder, { recursive: true });
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  /** @type {Map<string, string>} */
  const problems = new Map();
  try {
    await compile(files, folder);
  } catch {
    // An error in one file must not prevent the others from running.
    for (const file of files) {
      await compile([file], folder).catch(async ({ errors }) => {
        const texts = await formatMessages(errors, { kind: "error" });
        problems.set(file, `cannot be compiled:\n${texts.join("").trimEnd()}`);
      });
    }
  }
  return { folder, problems };
}

/**
 * Compiles files into a folder. `replaced` maps absolute source paths to the text to compile
 * instead.
 * @param {string[]} files
 * @param {string} folder
 * @param {Map<string, string>} replaced
 */
export function compile(files, folder, replaced = new Map()) {
  return build(createBuildOptions(files, folder, replaced));
}

/**
 * Returns the imports of these files, and of every workspace file that they lead to.
 * @param {string[]} files
 */
export async function readImportGraph(files) {
  const options = createBuildOptions(files, cacheDir, new Map());
  const { metafile } = await build({ ...options, sourcemap: false, write: false, metafile: true });
  return metafile.inputs;
}

/**
 * @param {string[]} files
 * @param {string} folder
 * @param {Map<string, string>} replaced
 * @returns {import("esbuild").BuildOptions}
 */
function createBuildOptions(files, folder, replaced) {
  return {
    absWorkingDir: root,
    entryPoints: files,
    outbase: root,
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting: true,
    platform: "node",
    target: "node26",
    format: "esm",
    sourcemap: "linked",
    sourcesContent: false,
    logLevel: "silent",
    plugins: [workspaceOnly(replaced)],
  };
}

/**
 * `packages/shared/rpc/src/tls.test.ts` → `packages/shared/rpc/src/tls.test.mjs`
 * @param {string} file
 */
export function compiledName(file) {
  return file.replace(/\.ts$/, ".mjs");
}

/**
 * Keeps npm packages external, except for JSON files, which Node cannot import without an import
 * attribute. Also rewrites `import.meta.url`, so that each module finds the files next to its
 * source.
 * @param {Map<string, string>} replaced
 * @returns {import("esbuild").Plugin}
 */
const workspaceOnly = (replaced) => ({
  name: "workspace-only",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^fast-check$/ }, ({ importer }) =>
      importer === fastCheck ? { external: true } : { path: fastCheck },
    );
    onResolve({ filter: /^[^./]/ }, ({ path, kind }) =>
      kind === "entry-point" || /^(#|@leaderlab\/)/.test(path) || path.endsWith(".json")
        ? undefined
        : { external: true },
    );
    onLoad({ filter: /\.(ts|mjs)$/ }, ({ path }) => {
      const text = replaced.get(path) ?? readFileSync(path, "utf8");
      // Let esbuild read an unchanged file itself, which is faster than passing it the text.
      if (!replaced.has(path) && text.search(moduleUrl) < 0) return undefined;
      const url = JSON.stringify(pathToFileURL(path).href);
      return { loader: "ts", contents: text.replaceAll(moduleUrl, url) };
    });
  },
});

/** Deletes the folders that killed test runs left behind. */
function deleteLeftovers() {
  if (!existsSync(cacheDir)) return;
  for (const pid of readdirSync(cacheDir)) {
    try {
      process.kill(Number(pid), 0);
    } catch {
      rmSync(join(cacheDir, pid), { recursive: true, force: true });
    }
  }
}
