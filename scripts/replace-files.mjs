import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Makes these `{ path, contents }` the files of a folder; subfolders stay. Unchanged files are not touched, and old ones
 * go last, so a lab that runs or starts during a build finds what it needs.
 */
export function replaceFiles(folder, files) {
  mkdirSync(folder, { recursive: true });
  for (const { path, contents } of files) {
    const isSame = existsSync(path) && readFileSync(path).equals(Buffer.from(contents));
    if (!isSame) writeFileSync(path, contents);
  }
  const written = new Set(files.map(({ path }) => path));
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isFile() && !written.has(path)) rmSync(path);
  }
}
