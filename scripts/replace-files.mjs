import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** @typedef {{ path: string, contents: string | Uint8Array }} OutputFile */

/**
 * Replaces the files in a folder, and leaves subfolders alone unless `recursive` is set. Unchanged
 * files are not rewritten, and obsolete ones are deleted last, so that a lab keeps working during a build.
 * @param {string} folder
 * @param {OutputFile[]} files
 */
export function replaceFiles(folder, files, { recursive = false } = {}) {
  for (const { path, contents } of files) {
    if (existsSync(path) && readFileSync(path).equals(Buffer.from(contents))) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, contents);
  }
  const written = new Set(files.map(({ path }) => path));
  for (const entry of readdirSync(folder, { withFileTypes: true, recursive })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile() && !written.has(path)) rmSync(path);
  }
}
