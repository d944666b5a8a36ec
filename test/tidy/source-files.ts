import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The repository root. */
export const root = fileURLToPath(new URL("../..", import.meta.url));

/** A file of the project. */
export interface SourceFile {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

/** Lists the project's text files, tracked or untracked, except those that git ignores. */
export function projectFiles(): readonly SourceFile[] {
  const listed = execFileSync(
    "git",
    ["ls-files", "--cached", "--others", "--exclude-standard", "-z"],
    {
      cwd: root,
      encoding: "utf8",
    },
  );
  return listed
    .split("\0")
    .filter((path) => path !== "" && !/\.(gz|png|ico)$|^package-lock\.json$|go\.sum$/.test(path))
    .flatMap((path) => {
      try {
        return [{ path, text: readFileSync(`${root}/${path}`, "utf8") }];
      } catch {
        return []; // The file was deleted but is still in git's index.
      }
    });
}

/** Lists the TypeScript files that are not generated. */
export function typeScriptFiles(): readonly SourceFile[] {
  return projectFiles().filter(({ path }) => /\.tsx?$/.test(path) && !/\/gen\//.test(path));
}

/** Lists the sources of packages and apps, with the helpers in `testing/` but without tests. */
export function workspaceSources(): readonly SourceFile[] {
  return typeScriptFiles().filter(
    ({ path }) => /^(packages|apps)\/[^/]+\/(src|web)\//.test(path) && !path.endsWith(".test.ts"),
  );
}

/** Like `workspaceSources`, but excludes test helpers. */
export function shippedFiles(): readonly SourceFile[] {
  return workspaceSources().filter(({ path }) => !path.includes("/testing/"));
}

/** Returns the package that contains a path, such as `etcd-core` for `packages/etcd-core/src/…`. */
export function packageOf(path: string): string {
  return path.split("/")[1] ?? "";
}
