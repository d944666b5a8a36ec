import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Example, findExamples } from "../embedding/documented-examples.ts";
import { projectFiles, type SourceFile } from "../tidy/source-files.ts";

/** The folder with the latest release's `examples/` and the runnable code blocks of its manual. */
export const releasedFolder = "test/data/examples";

/** Returns the files of the latest release's examples, with their paths in `examples/`. */
export function readReleasedFiles(): readonly SourceFile[] {
  return projectFiles()
    .filter(({ path }) => path.startsWith(`${releasedFolder}/`))
    .map(({ path, text }) => ({ path: path.replace(releasedFolder, "examples"), text }));
}

/**
 * Returns the examples of the latest release that have changed or gone since, or whose helpers
 * have. The others already run as today's examples.
 */
export function listChangedExamples(
  released = readReleasedFiles(),
  current = projectFiles(),
): readonly Example[] {
  const serialize = (code: string, files: readonly SourceFile[]) =>
    JSON.stringify([
      code,
      ...findHelpers(code, files)
        .map(({ text }) => text)
        .sort(),
    ]);
  const programs = new Set(findExamples(current).map(({ code }) => serialize(code, current)));
  return findExamples(released).filter(({ code }) => !programs.has(serialize(code, released)));
}

/** Returns the example files that `code` refers to, directly or transitively. */
export function findHelpers(code: string, files: readonly SourceFile[]): readonly SourceFile[] {
  const texts = [code];
  const helpers = new Set<SourceFile>();
  for (const text of texts) {
    for (const file of files) {
      const name = basename(file.path);
      const isNamed = text.includes(`/${name}`) || text.includes(`"${name}"`);
      if (!isNamed || helpers.has(file) || !file.path.startsWith("examples/")) continue;
      helpers.add(file);
      texts.push(file.text);
    }
  }
  return [...helpers];
}

/** Writes files into a folder. */
export function writeFiles(folder: string, files: readonly SourceFile[]): void {
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
