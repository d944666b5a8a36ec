import { existsSync, lstatSync, renameSync, statSync } from "node:fs";
import { decodeText, readParts } from "@leaderlab/files";
import { LabFolderError } from "./lab-paths.ts";

/** Whether anything is at this path. A dangling symbolic link counts. */
export function isPresent(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

export function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}

/** Reads the beginning of a regular file. Returns undefined for anything else. */
export function readStart(path: string): Buffer | undefined {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return undefined;
  const [start = Buffer.alloc(0)] = readParts(path);
  return start;
}

/** Removes the trailing zeros that some file systems leave in place of data that was not synced. */
export function trimZeros(content: Buffer): Buffer {
  return content.subarray(0, content.findLastIndex((byte) => byte !== 0) + 1);
}

/**
 * Whether a text file starts with `signature`, or is a remnant of such a file: empty, or cut off
 * within the signature. Ignores white space and a byte order mark, which editors change.
 */
export function hasSignature(path: string, signature: string): boolean {
  const start = readStart(path);
  if (start === undefined) return false;
  const normalize = (text: string) => text.replaceAll(/[\s\0]/g, "");
  const [actual, expected] = [normalize(decodeText(start)), normalize(signature)];
  return actual.startsWith(expected) || expected.startsWith(actual);
}

/** Renames a file that is in the way and may or may not be the lab's, and tells the user. */
export function setAside(path: string, warn: (message: string) => void): void {
  let target = `${path}.old`;
  for (let number = 2; existsSync(target) || isLink(target); number++) {
    target = `${path}.old-${number}`;
  }
  renameSync(path, target);
  warn(`cannot tell whether the lab wrote ${path}, so it is kept as ${target}`);
}

/** Creates the error for a user's file at a path that the lab needs. */
export function inTheWayError(path: string, advice = "Move it away."): LabFolderError {
  const what = isLink(path) ? "is a symbolic link" : "was not written by this lab";
  return new LabFolderError(`${path} ${what}, and is in the way. ${advice}`);
}
