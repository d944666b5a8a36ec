import { readdirSync, statSync } from "node:fs";
import { anyOf } from "@leaderlab/check-model";
import { hasProxyFileName } from "@leaderlab/check-proxies";
import { goReadError } from "@leaderlab/golang";
import { join } from "./host-path.ts";

const maxFiles = 20_000;
/** Matches the names to skip: dependency folders and hidden files, except for CI configuration. */
const skippedNamePattern = /^(node_modules|vendor|\.(?!github$|circleci$|gitlab-ci\.ya?ml$).*)$/;
/** Matches the names of files that may start or probe a node. */
const checkableNamePattern = anyOf(
  [
    /\.(ya?ml|json|toml|cfg|conf|sh|bash|dash|ash|service|sql)$/,
    /(^|[.-])(docker|container)file([.-]|$)/,
    // A file without an extension may be a script.
    /^[^.]+$/,
  ],
  "i",
);

/** Matches the folders from which nginx and Caddy usually include every file, whatever its name. */
const sitesFolderPattern =
  /(?:^|\/)(?:(?:sites?|streams?|vhosts?)(?:-\w+|\.d)?|(?:conf|http)\.d)\/[^/]+$/;
/** Matches a site's file in any other folder, such as `lnd.example.com`. */
const domainPattern = /^(?:[\w-]+\.)+(?:com|org|net|io|dev|app|xyz|local|lan|onion|nginx|vhost)$/;
/** Matches backups, templates, documents and certificates. */
const inactiveNamePattern =
  /(?:~|\.(?:bak|old|orig|save|swp|disabled|dpkg-\w+|j2|tmpl|tpl|template|erb|md|txt|html?|pem|crt|key))$/;

function isCheckable(path: string, name: string): boolean {
  const isInSitesFolder = sitesFolderPattern.test(path) && !inactiveNamePattern.test(name);
  return (
    checkableNamePattern.test(name) ||
    hasProxyFileName(name) ||
    domainPattern.test(name) ||
    isInSitesFolder
  );
}

/** The files that one command-line path expands to. */
export interface FoundFiles {
  readonly files: readonly string[];
  readonly isFolder: boolean;
}

/** Expands a path to the files to check. Throws if a folder cannot be read or has too many files. */
export function expandPath(path: string): FoundFiles {
  const { files, isFolder } = walkPath(path, () => {});
  return { files: files.filter((file) => !(isFolder && file.endsWith(".sql"))), isFolder };
}

/** Like `expandPath`, but keeps SQL files, which may install a fence. Passes symbolic links to `onLink` instead. */
export function walkPath(path: string, onLink: (link: string) => void): FoundFiles {
  if (path === "-" || statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) {
    return { files: [path], isFolder: false };
  }
  const files: string[] = [];
  const visit = (folder: string) => {
    for (const entry of listFolder(folder)) {
      if (skippedNamePattern.test(entry.name)) continue;
      const entryPath = join(folder, entry.name);
      if (entry.isDirectory()) visit(entryPath);
      else if (entry.isFile() && isCheckable(entryPath, entry.name)) files.push(entryPath);
      else if (entry.isSymbolicLink()) onLink(entryPath);
      if (files.length > maxFiles) {
        throw new Error(`${path} has more than ${maxFiles} files: pass a subfolder`);
      }
    }
  };
  visit(path);
  return { files, isFolder: true };
}

function listFolder(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true }).toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  } catch (error) {
    throw new Error(goReadError(folder, error));
  }
}
