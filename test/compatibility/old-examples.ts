import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Example, findExamples } from "../embedding/documented-examples.ts";
import { projectFiles, type SourceFile } from "../tidy/source-files.ts";

/** Has a folder for each release, with the files that were new or changed in it. */
export const storeFolder = "test/data/examples";

const stored = projectFiles().flatMap(({ path, text }) => {
  if (!path.startsWith(`${storeFolder}/`)) return [];
  const [release = "", ...rest] = path.slice(storeFolder.length + 1).split("/");
  return [{ release, path: `examples/${rest.join("/")}`, text }];
});

/** The releases whose examples are stored, oldest first. */
export const storedReleases = [...new Set(stored.map(({ release }) => release))].sort((a, b) =>
  a.localeCompare(b, "en", { numeric: true }),
);

/**
 * Returns the examples of a release and the files that they need, as paths in `examples/`. They
 * include those that it dropped.
 */
export function readRelease(release: string): readonly SourceFile[] {
  const layers = storedReleases.slice(0, storedReleases.indexOf(release) + 1);
  const files = layers.flatMap((layer) => stored.filter((file) => file.release === layer));
  return [...new Map(files.map((file) => [file.path, file])).values()];
}

/** Returns the files that some code names, directly or through each other. */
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

/**
 * Returns the examples of each release, newest first. It leaves out those that a later release or
 * today's manual has too, with the same helpers, so that no program runs twice.
 */
export function listOldExamples(): ReadonlyMap<string, readonly Example[]> {
  const seen = new Set<string>();
  const findNew = (files: readonly SourceFile[]) =>
    findExamples(files).filter(({ code }) => {
      const helpers = findHelpers(code, files).map(({ text }) => text);
      const program = JSON.stringify([code, ...helpers.sort()]);
      return !seen.has(program) && seen.add(program);
    });
  findNew(projectFiles());
  return new Map(storedReleases.toReversed().map((name) => [name, findNew(readRelease(name))]));
}

/** Writes files into a folder. */
export function writeFiles(folder: string, files: readonly SourceFile[]): void {
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
