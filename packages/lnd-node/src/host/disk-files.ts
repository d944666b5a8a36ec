import { existsSync, mkdirSync, rmSync } from "node:fs";
import { readFile, replaceFile } from "@leaderlab/files";
import type { Files } from "./files.ts";

/** The largest file that a node reads is the backup of its channels. */
const maxFileBytes = 64 * 1024 ** 2;

/** The files of this machine. */
export const diskFiles: Files = {
  exists: existsSync,
  read: (path) => readFile(path, maxFileBytes),
  write: replaceFile,
  replace: replaceFile,
  remove: (path) => rmSync(path),
  makeFolder(path) {
    mkdirSync(path, { recursive: true, mode: 0o700 });
  },
};
