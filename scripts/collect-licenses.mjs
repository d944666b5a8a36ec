import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";

/**
 * Returns the license texts of the third-party packages that esbuild has bundled.
 * @param {string} workingDir The folder that the metafiles' paths are relative to.
 * @param {(import("esbuild").Metafile | undefined)[]} metafiles
 */
export function collectLicenses(workingDir, metafiles) {
  const paths = metafiles
    .flatMap((metafile) => Object.values(metafile?.outputs ?? {}))
    .flatMap(({ inputs }) => Object.keys(inputs));
  return readLicenses(workingDir, paths);
}

/**
 * Returns the license texts of the third-party packages that contain the given files.
 * @param {string} workingDir The folder that relative paths start from.
 * @param {string[]} paths
 */
export function readLicenses(workingDir, paths) {
  const folders = paths.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  const texts = [...new Set(folders)].sort().map((folder) => {
    const read = (/** @type {string} */ file) =>
      readFileSync(resolve(workingDir, folder, file), "utf8");
    const { name, version, license } = JSON.parse(read("package.json"));
    const file = readdirSync(resolve(workingDir, folder)).find((name) => /^licen[cs]e/i.test(name));
    return `${name} ${version} (${license})\n\n${file ? read(file).trim() : ""}\n`;
  });
  return `leaderlab bundles the following packages.\n\n${texts.join(`\n${"-".repeat(80)}\n\n`)}`;
}
