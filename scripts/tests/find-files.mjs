// Discovers test files by scanning folders, so that a new file never has to be registered.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { root } from "../install.mjs";

const skippedFolders = /^(node_modules|dist|\..*)$/;

/**
 * The folders of test/ in which every test starts processes, needs external programs or takes long.
 */
const slowFolders =
  /^test\/(browser|e2e|embedding|fuzz|installation|interop|linearizability|platforms|proxies|race|real-lab|sweep|watch-guarantees)\//;

/**
 * Returns the file at `path`, or every file under it whose name ends with `suffix`. The results are
 * relative to the repository root.
 * @param {string} path
 * @param {string} suffix
 * @returns {string[]}
 */
export function filesIn(path, suffix) {
  if (statSync(path).isFile()) return [relative(root, resolve(path)).replaceAll(sep, "/")];
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) =>
      entry.isDirectory()
        ? !skippedFolders.test(entry.name)
        : entry.isFile() && entry.name.endsWith(suffix),
    )
    .flatMap(({ name }) => filesIn(join(path, name), suffix))
    .sort();
}

/**
 * Returns the test files at or under `path`.
 * @param {string} path
 */
export function testFiles(path) {
  return filesIn(path, ".test.ts");
}

/**
 * Returns the test files at or under `paths`, in that order, without those at or under `except`.
 * @param {string[]} paths
 * @param {string[]} except
 */
export function selectFiles(paths, except = []) {
  const excluded = new Set(except.flatMap(testFiles));
  return [...new Set(paths.flatMap(testFiles))].filter((file) => !excluded.has(file));
}

/**
 * Returns whether a test file belongs to `npm run test:wide` rather than to `npm test`.
 * @param {string} file
 */
export function isSlow(file) {
  return file.endsWith(".slow.test.ts") || slowFolders.test(file);
}

/**
 * Returns whether a test file may use the built package. The packages' quick tests may not.
 * @param {string} file
 */
export function needsBuild(file) {
  return isSlow(file) || file.startsWith("test/");
}

/**
 * Returns whether a test file draws its inputs from a seed that the environment can change.
 * @param {string} file
 */
export function isRandomized(file) {
  const seedImport = /^(import .*|\}) from "(fast-check|@leaderlab\/clock\/testing)";$/m;
  return seedImport.test(readFileSync(join(root, file), "utf8"));
}

/**
 * Selects the tests of a path's package that depend on a higher layer, and so live in that layer's
 * `src/tests/NAME`.
 * @param {string} path Relative to the root.
 * @param {string[]} tests
 */
export function selectDisplacedTests(path, tests) {
  const [, group, name] = path.split("/");
  return tests.filter(
    (test) => test.startsWith(`packages/${group}/`) && test.includes(`/src/tests/${name}/`),
  );
}
