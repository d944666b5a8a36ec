// Stores the passes of test files, so that a repeated run skips what cannot have changed. A test can
// start a program that reads any file, so every file counts as an input of every test. The only
// exceptions are the other test files and the manual, which count for the tests that refer to them.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import {
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { root } from "../install.mjs";
import { readImportGraph } from "./compile-tests.mjs";
import { hasFailed } from "./print-run.mjs";

/** @import { FileRun, TestResult } from "./run-file.mjs" */
/** @import { Suite } from "./suites.mjs" */

/** The files that are inputs only of the tests whose code, or whose helpers' code, matches `mention`. */
const optionalInputs = [
  { files: /\.test\.ts$/, mention: /\.test\\?\.ts|run-tests|testFiles/ },
  {
    // The site has plain copies of some guides, which a browser may open.
    files:
      /^((docs|contributing)\/.*|[^/]*|(packages\/[^/]+|apps)\/[^/]+\/README)\.md$|^dist\/site\/[^/]*\.txt$/,
    mention: /\.(md|txt)\b|\bdocs\b|README|chromium|firefox/,
  },
];
/** Test code that lists, copies or packs the repository, or runs its scripts, may read every file. */
const readsEverything =
  /\b(listProjectPaths|projectFiles|typeScriptFiles)\b|["'`](npm|git)["' ]|\bscripts\//;
/** The product reads none of the repository's files, although its messages name pages of the manual. */
const testCode = /^(test|scripts)\/|\/testing\/|\.test\.ts$/;
/** Many tests import these helpers, which match the patterns above without reading such files. */
const inertHelpers = [
  "scripts/tests/fast-check.mjs",
  "test/harness/required-part.ts",
  "test/tidy/source-files.ts",
];
/** The shell sets these, and they differ between two runs of the same command. */
const shellVariables = ["_", "OLDPWD", "PWD", "SHLVL"];

/** @param {unknown} value */
const digest = (value) => hash("sha256", JSON.stringify(value));

/**
 * Opens the cache in `folder` for a run of these test files.
 * @param {string} folder
 * @param {string[]} files
 */
export async function openPassCache(folder, files) {
  const paths = listRepositoryFiles();
  const state = describeFiles(paths);
  const hashes = new Map(
    [...paths, ...listFiles(["dist/**"])].map((path) => [path, hashFile(path)]),
  );
  const programs = describeFiles(listPrograms());
  // A file that does not compile has no import graph, so such a run neither reuses nor stores a pass.
  const graph = await readImportGraph(files).catch(() => undefined);
  /** @type {Map<string, string>} */
  const inputHashes = new Map();
  mkdirSync(folder, { recursive: true });

  /** @type {(file: string, graph: ImportGraph) => string} */
  const hashInputs = (file, graph) => {
    const imports = listImports(file, graph);
    const isInput = createInputFilter(imports.filter((path) => testCode.test(path)));
    const others = [...hashes].filter(([path]) => isInput(path));
    return digest([programs, others, imports.map((path) => hashes.get(path) ?? hashFile(path))]);
  };
  /** @type {(file: string, suite: Suite) => string} */
  const getPath = (file, { name, env }) => join(folder, digest([file, name, env]));
  /** @type {(file: string, suite: Suite) => string | undefined} */
  const getKey = (file, { env }) => {
    if (graph === undefined) return undefined;
    const variables = Object.entries({ ...process.env, ...env })
      .filter(([name]) => !shellVariables.includes(name))
      .sort();
    const inputs = inputHashes.getOrInsertComputed(file, () => hashInputs(file, graph));
    return digest([root, process.version, variables, inputs]);
  };

  return {
    /**
     * Returns the results of the file's last run, if it passed with the same inputs.
     * @type {(file: string, suite: Suite) => TestResult[] | undefined}
     */
    read(file, suite) {
      const key = getKey(file, suite);
      try {
        const stored = JSON.parse(readFileSync(getPath(file, suite), "utf8"));
        return stored.key === key ? stored.results : undefined;
      } catch {
        // The file has no stored pass, or a killed run left half of one.
        return undefined;
      }
    },
    /**
     * Replaces what is stored for a file. A pass is dropped if the repository has changed during
     * the run, because the test may have seen either version.
     * @type {(run: FileRun, suite: Suite) => void}
     */
    write(run, suite) {
      const path = getPath(run.file, suite);
      const key = getKey(run.file, suite);
      rmSync(path, { force: true });
      if (key === undefined || hasFailed(run)) return;
      if (describeFiles(listRepositoryFiles()) === state)
        writeFileSync(path, JSON.stringify({ key, results: run.results }));
      else console.log("  This pass is not stored, because a file was edited during the run.");
    },
  };
}

/** @typedef {Awaited<ReturnType<typeof readImportGraph>>} ImportGraph */

/**
 * Returns a file and every workspace file that its imports lead to.
 * @param {string} file
 * @param {ImportGraph} graph
 */
function listImports(file, graph) {
  const found = new Set([file]);
  for (const importer of found)
    for (const { path, external } of graph[importer]?.imports ?? []) if (!external) found.add(path);
  return [...found];
}

/**
 * Returns a function that tells whether a test with these source files may read a path.
 * @param {string[]} sources
 * @returns {(path: string) => boolean}
 */
function createInputFilter(sources) {
  const code = sources
    .filter((path) => !inertHelpers.includes(path))
    .map((path) => readFileSync(resolve(root, path), "utf8"))
    .join("\n");
  const unread = readsEverything.test(code)
    ? []
    : optionalInputs.filter(({ mention }) => !mention.test(code));
  return (path) => !unread.some(({ files }) => files.test(path));
}

/** Lists the files that git does not ignore. */
function listRepositoryFiles() {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const output = execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 26 });
  return output.split("\0").filter(isFile).sort();
}

/** Lists the programs on the PATH and in .cache, and the indexes of the installed packages. */
function listPrograms() {
  const onPath = (process.env["PATH"] ?? "").split(delimiter).map((folder) => `${folder}/*`);
  const inCache = ["parts/**", "*/bin/*", "*/usr/bin/*", "java/*"].map((path) => `.cache/${path}`);
  const indexes = ["/var/lib/dpkg/status", "node_modules/.package-lock.json"];
  return listFiles([process.execPath, ...onPath, ...inCache, ...indexes]);
}

/** @param {string[]} patterns */
function listFiles(patterns) {
  return globSync(patterns, { cwd: root }).filter(isFile).sort();
}

/** @param {string} path */
function isFile(path) {
  return existsSync(resolve(root, path)) && statSync(resolve(root, path)).isFile();
}

/** @param {string} path */
function hashFile(path) {
  const file = resolve(root, path);
  return `${statSync(file).mode} ${hash("sha256", readFileSync(file))}`;
}

/**
 * Returns a hash of the files' sizes and modification times.
 * @param {string[]} paths
 */
function describeFiles(paths) {
  return digest(
    paths.map((path) => {
      const stats = statSync(resolve(root, path), { throwIfNoEntry: false });
      return [path, stats?.size, stats?.mtimeMs];
    }),
  );
}
