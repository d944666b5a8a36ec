// Finds the tests that are most likely to fail after an edit, so that `npm test` can run them first.
// This only affects the order: turbo decides what has to pass.
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { root } from "../install.mjs";
import { filesIn, isSlow, selectDisplacedTests } from "./find-files.mjs";

/** A source file counts as edited if it is newer than this file. */
const stampFile = join(root, ".cache", "nearest-tests.stamp");
/** More files than this would delay the first verdict. */
const maxFiles = 8;

/** Returns the quick tests nearest to the files that were edited since `markTested`. */
export function findNearestTests() {
  const sinceMs = getModifiedMs(stampFile);
  if (sinceMs === undefined) return [];
  const files = ["packages", "apps"].flatMap((folder) => filesIn(join(root, folder), ""));
  const edited = files
    .map((file) => ({ file, ms: getModifiedMs(join(root, file)) ?? 0 }))
    .filter(({ ms }) => ms > sinceMs)
    .sort((a, b) => b.ms - a.ms)
    .map(({ file }) => file);
  return selectNearestTests(edited, files);
}

/** Records that the edits so far no longer need to be tested first. */
export function markTested() {
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(stampFile, "\n");
}

/**
 * Selects each edited file's own test, or else the tests in the closest folder of its package that
 * has any.
 * @param {string[]} edited Newest first.
 * @param {string[]} files
 */
export function selectNearestTests(edited, files) {
  const tests = files.filter((file) => file.endsWith(".test.ts") && !isSlow(file));
  /** @type {(folder: string) => string[]} */
  const findClosest = (folder) => {
    if (!/^(packages\/[^/]+|apps)\/./.test(folder)) return [];
    const found = tests.filter((test) => test.startsWith(`${folder}/`));
    return found.length > 0 ? found : findClosest(posix.dirname(folder));
  };
  const nearest = edited.slice(0, maxFiles).flatMap((file) => {
    const ownTest = file.replace(/(\.test)?\.tsx?$/, ".test.ts");
    if (tests.includes(ownTest)) return [ownTest];
    const elsewhere = selectDisplacedTests(file, tests);
    const sameName = elsewhere.filter((test) => posix.basename(test) === posix.basename(ownTest));
    return sameName.length > 0 ? sameName : [...findClosest(posix.dirname(file)), ...elsewhere];
  });
  return [...new Set(nearest)].slice(0, maxFiles);
}

/** @param {string} path */
function getModifiedMs(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs;
}
