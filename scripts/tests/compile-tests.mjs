// Compiles test files with all workspace modules that they import, once per run: a process then starts in a third of a
// second instead of several.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build, formatMessages } from "esbuild";
import { root } from "../install.mjs";

const home = join(root, ".cache", "tests");
const fastCheck = join(root, "scripts", "tests", "fast-check.mjs");

/**
 * Compiles these files (paths from the root of the workspace) into a folder that is deleted when this process ends.
 * `compiledName` returns a file's compiled name; `problems` has the errors of files that could not be compiled.
 */
export async function compileTests(files) {
  deleteLeftovers();
  const folder = join(home, String(process.pid));
  mkdirSync(folder, { recursive: true });
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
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

/** Compiles into a given folder. `replaced` has texts to use instead of the sources at these absolute paths. */
export function compile(files, folder, replaced = new Map()) {
  return build({
    absWorkingDir: root,
    entryPoints: files,
    outbase: root,
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    bundle: true,
    splitting: true,
    platform: "node",
    target: "node20",
    format: "esm",
    conditions: ["source"],
    sourcemap: "linked",
    sourcesContent: false,
    logLevel: "silent",
    plugins: [workspaceOnly(replaced)],
  });
}

/** `packages/rpc/src/tls.test.ts` → `packages/rpc/src/tls.test.mjs` */
export function compiledName(file) {
  return file.replace(/\.ts$/, ".mjs");
}

/**
 * Leaves npm's packages external, except for JSON, which Node would not import without an import attribute, and makes
 * each module find the files next to its source.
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
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const text = replaced.get(path) ?? readFileSync(path, "utf8");
      // esbuild reads an unchanged file faster than it receives it.
      if (!replaced.has(path) && !text.includes("import.meta.url")) return undefined;
      const url = JSON.stringify(pathToFileURL(path).href);
      return { loader: "ts", contents: text.replaceAll("import.meta.url", url) };
    });
  },
});

/** Deletes the folders of killed processes. */
function deleteLeftovers() {
  if (!existsSync(home)) return;
  for (const pid of readdirSync(home)) {
    try {
      process.kill(Number(pid), 0);
    } catch {
      rmSync(join(home, pid), { recursive: true, force: true });
    }
  }
}
