import { existsSync, rmSync } from "node:fs";
import { readFile, replaceFile } from "@leaderlab/files";
import type { Files } from "./files.ts";
import { makeFolder } from "./make-folder.ts";

/** The read limit. The largest file that a node reads is its channel backup. */
const maxFileBytes = 64 * 1024 ** 2;

/** The real file system. */
export const diskFiles: Files = {
  exists: existsSync,
  read: (path) => readFile(path, maxFileBytes),
  write: replaceFile,
  replace: replaceFile,
  remove: (path) => rmSync(path),
  makeFolder,
};
