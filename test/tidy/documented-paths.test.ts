import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutCode } from "./markdown.ts";
import { listProjectPaths, projectFiles } from "./source-files.ts";

/** All subpaths of the project's files, because a page may give a path relative to any folder. */
const knownPaths = new Set(
  listProjectPaths()
    // ARCHITECTURE.md leaves out each package's src folder.
    .flatMap((path) => [path, path.replace("/src/", "/")])
    .flatMap((path) => {
      const names = path.split("/");
      return names.flatMap((_, start) =>
        names.slice(start).map((_, length) => names.slice(start, start + length + 1).join("/")),
      );
    }),
);

/** Matches our own folders and TypeScript files. Any other path may refer to the user's project. */
const projectPath =
  /^(?:apps|clients|docs|examples|packages|scripts|src|stubs|test|web|\.ci)\/|^\w.*\.tsx?$/;
/** Matches an uppercase placeholder, as in `test/NAME.ts`. */
const placeholder = /\b(?!README|LICENSE)[A-Z]{2,}\b/;

function findMissingPaths(markdown: string): readonly string[] {
  const spans = withoutCode(markdown).match(/`[^`\n]+`/g) ?? [];
  return spans
    .flatMap((span) => span.slice(1, -1).split(" "))
    .filter((word) => /^[\w./-]+$/.test(word) && projectPath.test(word) && !placeholder.test(word))
    .filter((path) => !knownPaths.has(path.replace(/\/$/, "")));
}

test("a path in backticks is reported if the repository does not have it", () => {
  const present = "`packages/shared/clock/`, `tidy/imports.ts`, `test/NAME.ts` and `lnd.conf`";
  const missing = "`packages/clo`, `unjudged-parts.ts` and `node scripts/gone.mjs`";
  assert.deepEqual(findMissingPaths(`${present}, but not ${missing}`), [
    "packages/clo",
    "unjudged-parts.ts",
    "scripts/gone.mjs",
  ]);
});

test("every path that a page puts in backticks exists", () => {
  // The folders of test/data hold the manuals of earlier releases, and samples of users' projects.
  const pages = projectFiles().filter(({ path }) => /^(?!test\/data\/.*\/).*\.md$/.test(path));
  assert.deepEqual(
    pages.flatMap(({ path, text }) => findMissingPaths(text).map((name) => `${path}: ${name}`)),
    [],
  );
});
