import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runAt } from "../apps/cli/src/testing/fake-terminal.ts";
import { projectFiles, root } from "./tidy/source-files.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8");
const { version } = JSON.parse(read("package.json"));
const files = projectFiles();

test("the workspaces, the lock file and the Python client have the package's version", () => {
  const lock = JSON.parse(read("package-lock.json"));
  const stated: Record<string, string | undefined> = {
    "package-lock.json": lock.version,
    "the lock file's root": lock.packages[""].version,
    "pyproject.toml": /^version = "(.*)"/m.exec(read("clients/python/pyproject.toml"))?.[1],
  };
  for (const { path, text } of files) {
    const folder = /^((?:packages\/[^/]+|apps)\/[^/]+|test)\/package\.json$/.exec(path)?.[1];
    if (folder === undefined) continue;
    stated[path] = JSON.parse(text).version;
    stated[`${folder} in the lock file`] = lock.packages[folder]?.version;
  }
  assert.ok("apps/cli/package.json" in stated);
  const differing = Object.entries(stated).filter(([, other]) => other !== version);
  assert.deepEqual(differing, [], "run `npm run version`");
});

test("--version prints the package's version", async () => {
  assert.equal((await runAt(["--version"])).stdout, `leaderlab ${version}\n`);
});

test("the changelog's newest release and the tarball that the docs name have the package's version", () => {
  assert.equal(/^## (\d\S*)/m.exec(read("CHANGELOG.md"))?.[1], version);
  const tarballs = files
    .filter(({ path }) => path.endsWith(".md") && !path.startsWith("test/data/"))
    .flatMap(({ text }) => text.match(/leaderlab-[\d.]+\.tgz/g) ?? []);
  assert.deepEqual([...new Set(tarballs)], [`leaderlab-${version}.tgz`]);
});
