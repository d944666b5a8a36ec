// A barrel is a file that only re-exports, such as a workspace's index.ts. esbuild splits a bundle by
// the files that each entry point reaches, so a command that imported one name through a barrel would
// load everything behind it.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

/**
 * Matches an import from the packages of which a command often needs only a small part. For the
 * others, more and smaller chunks take longer to load than the unused code.
 */
const partialImport =
  /^(import|export) \{([^}]*)\} from "(@leaderlab\/(?:check-[^"]+|cluster-faults))";/gm;
const reExport = /^export (?:type )?\{([^}]*)\} from "(\.[^"]+)";/gm;
const comments = /\/\*[\s\S]*?\*\/|\/\/.*/g;

/** @typedef {Map<string, { file: string, name: string }>} Barrel The source of each exported name. */
/** @type {Map<string, Barrel | undefined>} */
const barrels = new Map();

/**
 * Rewrites a file's imports from those packages, so that each name comes from the file that
 * declares it.
 * @param {string} text
 * @param {string} path
 */
export function bypassBarrels(text, path) {
  return text.replaceAll(partialImport, (statement, keyword, list, specifier) => {
    if (!barrels.has(specifier))
      barrels.set(specifier, readBarrel(createRequire(path).resolve(specifier)));
    const barrel = barrels.get(specifier);
    if (barrel === undefined) return statement;
    const statements = parseValues(list).map(({ name, as }) => {
      const source = barrel.get(name) ?? { file: specifier, name };
      return `${keyword} { ${source.name} as ${as} } from ${JSON.stringify(source.file)};`;
    });
    // The line numbers stay, for esbuild's errors.
    return statements.join(" ") + statement.replaceAll(/[^\n]/g, "");
  });
}

/**
 * Returns undefined if the file has code of its own.
 * @param {string} path
 * @returns {Barrel | undefined}
 */
function readBarrel(path) {
  const code = readFileSync(path, "utf8").replaceAll(comments, "");
  if (code.replaceAll(reExport, "").trim() !== "") return undefined;
  return new Map(
    [...code.matchAll(reExport)].flatMap(([, list = "", file = ""]) =>
      parseValues(list).map(({ name, as }) => [as, { file: join(dirname(path), file), name }]),
    ),
  );
}

/** @param {string} list Such as `a, type B, c as d`. */
function parseValues(list) {
  return [...list.matchAll(/(\btype )?(\w+)(?: as (\w+))?/g)]
    .filter(([, isType]) => isType === undefined)
    .map(([, , name = "", as = name]) => ({ name, as }));
}
