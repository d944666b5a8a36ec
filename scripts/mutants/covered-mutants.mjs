// Reads V8's coverage of a test file, so that a mutant is tried only on the tests that execute its line.
import { readdirSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { root } from "../install.mjs";

/** Offsets by compiled file. They are cached, because tests share most compiled files. */
const offsetCache = new Map();

/** Returns the mutants whose lines were executed, according to the reports in `coverageFolder`. */
export function findCoveredMutants(mutants, { coverageFolder, compiledFolder }) {
  const scripts = readdirSync(coverageFolder)
    .flatMap((name) => JSON.parse(readFileSync(join(coverageFolder, name), "utf8")).result)
    .filter(({ url }) => url.startsWith(pathToFileURL(compiledFolder).href));
  return mutants.filter(({ file, line }) =>
    scripts.some(({ url, functions }) => {
      if (!offsetCache.has(url)) offsetCache.set(url, readOffsets(fileURLToPath(url)));
      const lines = offsetCache.get(url).get(file);
      if (lines === undefined) return false;
      // A line without a source mapping is assumed to have run.
      return lines[line]?.some((offset) => hasRun(functions, offset)) ?? true;
    }),
  );
}

/** Maps each source file and line to the offsets of its tokens in a compiled file. */
function readOffsets(path) {
  const map = new SourceMap(JSON.parse(readFileSync(`${path}.map`, "utf8")));
  const sources = new Map();
  let start = 0;
  for (const [row, text] of readFileSync(path, "utf8").split("\n").entries()) {
    for (const { index } of text.matchAll(/\w+/g)) {
      const { originalSource, originalLine, generatedLine } = map.findEntry(row, index);
      if (generatedLine !== row) continue;
      const lines = sources.get(originalSource) ?? [];
      sources.set(originalSource, lines);
      lines[originalLine + 1] ??= [];
      lines[originalLine + 1].push(start + index);
    }
    start += text.length + 1;
  }
  const toRepoPath = (source) => relative(root, join(dirname(path), source));
  return new Map([...sources].map(([source, lines]) => [toRepoPath(source), lines]));
}

/**
 * Returns whether the code at an offset ran. V8 lists nested ranges outermost first, so the last
 * match has the count.
 */
function hasRun(functions, offset) {
  const covers = ({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset;
  return functions.findLast(({ ranges }) => covers(ranges[0]))?.ranges.findLast(covers).count > 0;
}
