// Leaves out the declarations that no entry point needs. A workspace re-exports far more
// than the public types use, and each of those files would take a block of the user's disk.
import { dirname, join } from "node:path";

/** Matches an import or a re-export, with its kind, its bindings and its specifier. */
const statements = /^ *(import|export)(?: type)? (\{[^}]*\}|[^"\n{]+?) from "(\.[^"]+)";\n/gm;
/** Comments can contain anything, so they are removed before a file is searched. */
const comments = /\/\*[\s\S]*?\*\/|^\/\/.*/gm;
/** Matches any other reference to a file, with the name that is taken from it. */
const references = /\bimport ?\(?"(\.[^"]+)"\)?(?:\.(\w+))?/g;
/** Stands for every name of a file. */
const all = "*";

/**
 * Returns the files that the entry points reach, without the re-exports that nothing imports.
 * @param {Map<string, string>} files The text of each declaration file, by path.
 * @param {string[]} entries
 */
export function pruneDeclarations(files, entries) {
  /** The names that are imported from each file. */
  const wanted = new Map(entries.map((path) => [path, new Set([all])]));
  const queue = [...entries];
  /** @type {Map<string, string>} */
  const pruned = new Map();
  for (const path of queue) {
    /** @type {(specifier: string, names: string[]) => void} */
    const want = (specifier, names) => {
      const target = join(dirname(path), specifier.replace(/\.js$/, ".d.ts"));
      if (!files.has(target)) return;
      const before = wanted.get(target);
      const after = new Set([...(before ?? []), ...names]);
      wanted.set(target, after);
      if (after.size !== before?.size) queue.push(target);
    };
    const own = wanted.get(path) ?? new Set();
    const original = files.get(path) ?? "";
    const text = own.has(all) ? original : dropUnusedExports(original, own);
    const code = text.replaceAll(comments, "");
    for (const [, , list = "", specifier = ""] of code.matchAll(statements)) {
      const names = parseBindings(list).map(({ name }) => name);
      want(specifier, names);
    }
    for (const [, specifier = "", name = all] of code.matchAll(references)) want(specifier, [name]);
    pruned.set(path, text);
  }
  return pruned;
}

/**
 * @param {string} text
 * @param {Set<string>} used
 */
function dropUnusedExports(text, used) {
  return text.replaceAll(statements, (line, kind, list) => {
    const bindings = parseBindings(list.replaceAll(comments, ""));
    return kind === "import" || bindings.some(({ as }) => as === all || used.has(as)) ? line : "";
  });
}

/** @param {string} list Such as `{ a, type B as C }` or `* as d`. */
function parseBindings(list) {
  if (!list.startsWith("{")) return [{ name: all, as: all }];
  return [...list.matchAll(/(?:type )?([\w$]+)(?: as ([\w$]+))?/g)].map(
    ([, name = "", as = name]) => ({ name, as }),
  );
}
