// Skips a step of the build if neither its inputs nor its outputs have changed since it last ran.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * @typedef {object} BuildStep
 * @property {string} stampFile Where the step's last run is recorded.
 * @property {string[]} inputs The files and folders that it reads.
 * @property {() => string[]} listOutputs Returns the files and folders that it has written.
 * @property {() => Promise<void>} run
 */

/** Matches the names in an input folder that do not affect the build. */
const notInputs = /^(node_modules|\.turbo|README\.md)$|\.test\.ts$/;

/**
 * Runs a step unless it is up to date.
 * @param {BuildStep} step
 */
export async function runIfChanged({ stampFile, inputs, listOutputs, run }) {
  // The inputs are read first, so that an edit during the step makes it run again next time.
  const inputDigest = digest(inputs, notInputs);
  const createStamp = () => `${inputDigest} ${digest(listOutputs())}`;
  if (existsSync(stampFile) && readFileSync(stampFile, "utf8") === createStamp()) return;
  await run();
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(stampFile, createStamp());
}

/**
 * Returns a digest of the files' paths, sizes and times. It uses the time of the last change to the
 * inode, which no program can preserve when it replaces a file.
 * @param {string[]} paths
 * @param {RegExp} [ignoredNames]
 */
function digest(paths, ignoredNames) {
  const hash = createHash("sha256");
  const visit = (/** @type {string} */ path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats?.isDirectory())
      return void hash.update(`${path} ${stats?.size} ${stats?.ctimeMs}\n`);
    for (const name of readdirSync(path)) if (!ignoredNames?.test(name)) visit(join(path, name));
  };
  paths.forEach(visit);
  return hash.digest("hex");
}
