// `npm version` runs this after it has changed package.json. It copies the new version to the
// workspaces, the lock file and the Python client.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./install.mjs";

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), "utf8");
const { version } = JSON.parse(read("package.json"));

/**
 * @param {string} path
 * @param {(text: string) => string} change
 */
function edit(path, change) {
  writeFileSync(join(root, path), change(read(path)));
}

/** @param {string} text */
const pinWorkspaces = (text) => text.replaceAll(/("@leaderlab\/[\w-]+": ")[^"]+/g, `$1${version}`);

const lock = JSON.parse(pinWorkspaces(read("package-lock.json")));
lock.version = lock.packages[""].version = version;
for (const folder of Object.keys(lock.packages)) {
  const entry = lock.packages[folder];
  if (!entry.name?.startsWith("@leaderlab/") || folder.includes("node_modules")) continue;
  entry.version = version;
  edit(join(folder, "package.json"), (text) =>
    pinWorkspaces(text).replace(/("version": ")[^"]+/, `$1${version}`),
  );
}
edit("package-lock.json", () => `${JSON.stringify(lock, null, 2)}\n`);
edit("clients/python/pyproject.toml", (text) =>
  text.replace(/^(version = ")[^"]+/m, `$1${version}`),
);
