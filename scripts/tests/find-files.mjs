import { readdirSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { root } from "../install.mjs";

/** A file itself, or the files in a folder whose names end with `suffix`, as paths from the root of the workspace. */
export function filesIn(place, suffix) {
  const path = resolve(place);
  if (statSync(path).isFile()) return [relative(root, path)];
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(suffix))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)))
    .filter((file) => !file.includes("node_modules") && !file.includes("/dist/"))
    .sort();
}

/** The test files at a path. */
export function testFiles(place) {
  return filesIn(place, ".test.ts");
}
