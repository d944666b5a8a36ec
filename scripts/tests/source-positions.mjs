// Maps positions in compiled files, such as those in stack traces, back to the source files.

import { existsSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "../install.mjs";

/**
 * Returns a function that replaces each `FOLDER/file.mjs:LINE:COLUMN` in a text by its position in the sources.
 * @param {string} folder
 * @returns {(text: string) => string}
 */
export function createSourceMapper(folder) {
  const maps = new Map();
  /** @param {string} file */
  const getSourceMap = (file) => {
    if (!maps.has(file)) {
      const path = join(folder, `${file}.map`);
      const map = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : undefined;
      maps.set(file, map && new SourceMap(map));
    }
    return maps.get(file);
  };
  // Stack traces have the folder as a URL, in which a space is `%20`.
  const spellings = [pathToFileURL(folder).href, folder].map(RegExp.escape);
  const compiled = new RegExp(
    `(?:${spellings.join("|")})/([^\\s:()]+\\.mjs)(?::(\\d+)(?::(\\d+))?)?`,
    "g",
  );
  return (text) =>
    text.replace(compiled, (match, file, line, column) => {
      if (line === undefined) return file.replace(/\.mjs$/, ".ts");
      const entry = getSourceMap(file)?.findEntry(Number(line) - 1, Number(column ?? 1) - 1);
      if (!entry?.originalSource) return match;
      const source = join(dirname(join(folder, file)), entry.originalSource);
      return `${relative(root, source)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
    });
}
