import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository root. */
export const root = fileURLToPath(new URL("../..", import.meta.url));

/** A file of the project. */
export interface SourceFile {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

/** The patterns of .gitignore, whose only wildcard is `*`. A source archive has no git to ask. */
const ignoredNames = readFileSync(join(root, ".gitignore"), "utf8")
  .split(/\s+/)
  .filter((pattern) => pattern !== "")
  .map((pattern) => pattern.replace(/\/$/, "").replaceAll(".", "\\.").replaceAll("*", "[^/]*"));
const ignored = new RegExp(`(^|/)(${ignoredNames.join("|")})$`);
/** Other hidden entries belong to git, an editor or a lab. */
const foreignEntry = /^\.(?!(ci|github|gitattributes|gitignore|dockerignore|npmrc)$)/;

/** Lists the paths of all files, except those in .gitignore. */
export function listProjectPaths(prefix = ""): readonly string[] {
  return readdirSync(join(root, prefix), { withFileTypes: true }).flatMap((entry) => {
    const path = prefix + entry.name;
    if (ignored.test(path) || foreignEntry.test(entry.name)) return [];
    if (entry.isDirectory()) return listProjectPaths(`${path}/`);
    return entry.isFile() ? [path] : [];
  });
}

let files: readonly SourceFile[] | undefined;

/** Lists the project's text files, except those in .gitignore. */
export function projectFiles(): readonly SourceFile[] {
  files ??= listProjectPaths()
    .filter((path) => !/\.(gz|png|ico)$|^package-lock\.json$|go\.sum$/.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(join(root, path), "utf8") }));
  return files;
}

/** Lists the TypeScript files that are not generated. */
export function typeScriptFiles(): readonly SourceFile[] {
  return projectFiles().filter(({ path }) => /\.tsx?$/.test(path) && !/\/gen\//.test(path));
}

/** Lists the sources of packages and apps, with the helpers in `testing/` but without tests. */
export function workspaceSources(): readonly SourceFile[] {
  return typeScriptFiles().filter(
    ({ path }) =>
      /^(packages\/[^/]+|apps)\/[^/]+\/(src|web)\//.test(path) && !path.endsWith(".test.ts"),
  );
}

/** Like `workspaceSources`, but excludes test helpers. */
export function shippedFiles(): readonly SourceFile[] {
  return workspaceSources().filter(({ path }) => !path.includes("/testing/"));
}

/** Returns the folder of the workspace that contains a path, such as `packages/etcd/core`. */
export function findWorkspace(path: string): string | undefined {
  return /^(packages\/[^/]+|apps)\/[^/]+(?=\/)/.exec(path)?.[0];
}

/** Lists the folders of the packages and apps. */
export function listWorkspaces(): readonly string[] {
  return projectFiles().flatMap(({ path }) => {
    const folder = findWorkspace(path);
    return folder !== undefined && path === `${folder}/package.json` ? [folder] : [];
  });
}
