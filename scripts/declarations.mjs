// Copies the declarations that emit-declarations.mjs wrote into the npm package.
// rollup-plugin-dts does the same, but takes 15 times as long, which every `npm test` after an edit would pay.
import { readFileSync, realpathSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { declarationsFolder } from "./emit-declarations.mjs";
import { root } from "./install.mjs";
import { pruneDeclarations } from "./prune-declarations.mjs";
import { replaceFiles } from "./replace-files.mjs";

const types = join(root, "dist", "types");
const zod = join("node_modules", "zod");
/** Since version 6, TypeScript loads Node's types only if a file or the configuration asks for them. */
const nodeTypes = '/// <reference types="node" />\n';
/** Matches the specifier in `from "…"`, `import "…"` and `import("…")`. */
const specifiers = /(?<=\bfrom |\bimport |\bimport\()"([^"]+)"/g;

/**
 * Writes the declarations that the npm package's exports need to dist/types. Imports of
 * `@leaderlab/…` and zod are rewritten to relative paths, because those packages are only bundled.
 *
 * The declarations are CommonJS, which both kinds of module can import. A `.d.mts` file re-exports
 * each entry point for ES modules.
 */
export function copyToPackage() {
  const { exports } = readJson("package.json");
  const entries = Object.values(exports).filter((target) => typeof target === "object");
  const queue = entries.map(({ require }) =>
    require.types.replace(/^\.\/dist\/types\/(apps\/[^/]+)/, "$1/src"),
  );
  const seen = new Set(queue);
  const outputs = [
    { path: join(types, "package.json"), contents: '{ "type": "commonjs" }\n' },
    ...entries.map((entry) => ({
      path: join(root, entry.default.types),
      contents: `export * from "./${basename(entry.require.types, ".d.ts")}.js";\n`,
    })),
  ];
  const entryPaths = queue.map(toOutputPath);
  /** @type {Map<string, string>} */
  const texts = new Map();
  for (const file of queue) {
    const text = readFileSync(join(declarationsFolder, file), "utf8");
    const rewritten = text.replaceAll(specifiers, (match, specifier) => {
      if (specifier === "zod") return toSpecifier(file, join(types, zod, "index.cjs"));
      const target = resolveDeclaration(specifier, file);
      if (target === undefined) return match;
      if (!seen.has(target)) queue.push(target);
      seen.add(target);
      return toSpecifier(file, toOutputPath(target).replace(/\.d\.ts$/, ".js"));
    });
    const path = toOutputPath(file);
    texts.set(path, entryPaths.includes(path) ? nodeTypes + rewritten : rewritten);
  }
  for (const [path, contents] of pruneDeclarations(texts, entryPaths))
    outputs.push({ path, contents });
  replaceFiles(types, [...outputs, ...copyZodTypes()], { recursive: true });
}

/**
 * Returns zod's declarations, without its code. They keep their package's name, version and paths, so
 * that TypeScript takes them for the same types as those of a user's own zod.
 */
function copyZodTypes() {
  const { name, version } = readJson(zod, "package.json");
  const outputs = [{ path: "package.json", contents: JSON.stringify({ name, version }) }];
  const paths = new Set(["index.d.cts"]);
  for (const path of paths) {
    const contents = readFileSync(join(root, zod, path), "utf8");
    outputs.push({ path, contents });
    for (const [, specifier = ""] of contents.matchAll(specifiers)) {
      if (specifier.startsWith("."))
        paths.add(join(dirname(path), specifier.replace(/\.cjs$/, ".d.cts")));
    }
  }
  return outputs.map(({ path, contents }) => ({ path: join(types, zod, path), contents }));
}

/**
 * Returns the quoted specifier with which the output of `file` imports `target`.
 * @param {string} file
 * @param {string} target
 */
function toSpecifier(file, target) {
  const path = relative(dirname(toOutputPath(file)), target).replaceAll(sep, "/");
  return JSON.stringify(path.startsWith(".") ? path : `./${path}`);
}

/**
 * Resolves an import in `file` to its declaration file. Returns undefined for a module outside the
 * workspace.
 * @param {string} specifier
 * @param {string} file
 */
function resolveDeclaration(specifier, file) {
  if (specifier.startsWith(".")) {
    return join(dirname(file), specifier.replace(/\.[jt]s$/, ".d.ts"));
  }
  const [, name, subpath = ""] = /^@leaderlab\/([^/]+)(\/.*)?$/.exec(specifier) ?? [];
  if (name === undefined) return undefined;
  const folder = relative(root, realpathSync(join(root, "node_modules", "@leaderlab", name)));
  return join(
    folder,
    readJson(folder, "package.json").exports[`.${subpath}`].replace(/\.ts$/, ".d.ts"),
  );
}

/**
 * Maps a declaration file such as `packages/lab/core/src/api/routes.d.ts` to its path in dist/types,
 * which is `packages/lab/core.api.routes.d.ts`. Only the entry points keep their subfolders, because
 * each folder takes a block of the user's disk.
 * @param {string} file
 */
function toOutputPath(file) {
  const [parent = "", name = "", ...rest] = file.split(/[\\/]/).filter((part) => part !== "src");
  return join(types, parent, name, rest.join(parent === "apps" ? sep : "."));
}

/** @param {string[]} path */
function readJson(...path) {
  return JSON.parse(readFileSync(join(root, ...path), "utf8"));
}
