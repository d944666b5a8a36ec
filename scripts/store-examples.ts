/**
 * Stores the examples of the current version in test/data/examples, where the compatibility tests
 * keep running them. Files that the previous release has too are left out.
 */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import {
  findHelpers,
  readRelease,
  storedReleases,
  storeFolder,
  writeFiles,
} from "../test/compatibility/old-examples.ts";
import { findExamples, runnersBySuffix } from "../test/embedding/documented-examples.ts";
import { projectFiles, root } from "../test/tidy/source-files.ts";

const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
if (storedReleases.includes(version))
  throw new Error(`${storeFolder}/${version} exists. Delete it, or raise the version first.`);

const previous = readRelease(storedReleases.at(-1) ?? "");
const blockCounts = new Map<string, number>();
const files = findExamples().flatMap(({ name, runner, code }) => {
  // A code block is named by its page and its number there, since its line changes too often.
  const page = basename(name)
    .replace(/\.md:\d+$/, "")
    .toLowerCase();
  const number = (blockCounts.get(page) ?? 0) + 1;
  blockCounts.set(page, number);
  const suffix = Object.keys(runnersBySuffix).find((key) => runnersBySuffix[key] === runner);
  const isBlock = !name.startsWith("examples/");
  if (isBlock && previous.some(({ text }) => text === code)) return [];
  const path = isBlock ? `examples/${page}-${number}.${suffix}.js` : name;
  return [{ path, text: code }, ...findHelpers(code, projectFiles())];
});

const changed = files
  .filter((file) => !previous.some(({ path, text }) => path === file.path && text === file.text))
  .map(({ path, text }) => ({ path: path.replace("examples/", ""), text }));
writeFiles(join(root, storeFolder, version), changed);
